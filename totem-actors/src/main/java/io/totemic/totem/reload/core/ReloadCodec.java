/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Encodes messages about reloads, little-endian: type u8, and then for 2 (request) the ticket u32; for the others the
 * reload, which is the representative u32 and the seq u64 of its ring and its number u32. 3 (report) ends with the
 * refusal in UTF-8. 1 is the last reload, 4 cancels one. 5 is a report with shared settings: length of the refusal u32,
 * the refusal, the settings. 6 is a request with a proposal in UTF-8.
 */
final class ReloadCodec {

    private static final byte LAST = 1;
    private static final byte REQUEST = 2;
    private static final byte REPORT = 3;
    private static final byte CANCEL = 4;
    private static final byte REPORT_OF_SHARED = 5;
    private static final byte REQUEST_WITH_PROPOSAL = 6;
    private static final int REQUEST_BYTES = 5;
    private static final int RELOAD_BYTES = 17;

    private ReloadCodec() {}

    static byte[] encode(final ReloadMessage message) {
        if (message instanceof ReloadMessage.Last last) {
            return encode(LAST, last.reload(), new byte[0]);
        } else if (message instanceof ReloadMessage.Report report) {
            return report.shared().isEmpty()
                    ? encode(REPORT, report.reload(), bytes(report.refusal()))
                    : encode(REPORT_OF_SHARED, report.reload(), withLength(report.refusal(), report.shared()));
        } else if (message instanceof ReloadMessage.Cancel cancel) {
            return encode(CANCEL, cancel.reload(), new byte[0]);
        }
        final ReloadMessage.Request request = (ReloadMessage.Request) message;
        final byte[] proposal = bytes(request.proposal());
        final byte[] body = new byte[REQUEST_BYTES + proposal.length];
        over(body)
                .put(proposal.length == 0 ? REQUEST : REQUEST_WITH_PROPOSAL)
                .putInt(request.ticket())
                .put(proposal);
        return body;
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] withLength(final String first, final String second) {
        final byte[] one = bytes(first);
        final byte[] other = bytes(second);
        final byte[] both = new byte[4 + one.length + other.length];
        over(both).putInt(one.length).put(one).put(other);
        return both;
    }

    private static byte[] encode(final byte type, final ReloadId reload, final byte[] utf8) {
        final byte[] body = new byte[RELOAD_BYTES + utf8.length];
        over(body)
                .put(type)
                .putInt(reload.ringId().representative().value())
                .putLong(reload.ringId().seq())
                .putInt(reload.number())
                .put(utf8);
        return body;
    }

    private static ByteBuffer over(final byte[] body) {
        return ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Decodes a message; null if these bytes are not one. */
    static ReloadMessage decode(final byte[] body) {
        final ByteBuffer bytes = over(body);
        try {
            final ReloadMessage message = switch (bytes.get()) {
                case LAST -> new ReloadMessage.Last(reload(bytes));
                case REQUEST -> new ReloadMessage.Request(bytes.getInt(), "");
                case REPORT -> new ReloadMessage.Report(reload(bytes), reason(bytes), "");
                case CANCEL -> new ReloadMessage.Cancel(reload(bytes));
                case REPORT_OF_SHARED -> new ReloadMessage.Report(reload(bytes), reason(part(bytes)), text(bytes));
                case REQUEST_WITH_PROPOSAL -> new ReloadMessage.Request(bytes.getInt(), text(bytes));
                default -> null;
            };
            return bytes.hasRemaining() ? null : message;
        } catch (final BufferUnderflowException | IllegalArgumentException notAMessage) {
            return null;
        }
    }

    private static ReloadId reload(final ByteBuffer bytes) {
        final NodeId representative = new NodeId(bytes.getInt());
        return new ReloadId(new RingId(representative, bytes.getLong()), bytes.getInt());
    }

    /** The bytes that follow a length. */
    private static ByteBuffer part(final ByteBuffer bytes) {
        final int length = bytes.getInt();
        if (length < 0 || length > bytes.remaining()) {
            throw new IllegalArgumentException("a part has " + length + " bytes");
        }
        final ByteBuffer part = bytes.slice(bytes.position(), length);
        bytes.position(bytes.position() + length);
        return part;
    }

    private static String text(final ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }

    private static String reason(final ByteBuffer bytes) {
        final String text = text(bytes);
        if (text.length() > ReloadAgreement.REASON_MAX_CHARS) {
            throw new IllegalArgumentException("a reason has " + text.length() + " characters");
        }
        return text;
    }
}
