/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.post.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The bytes of a {@link Frame}. Numbers are big-endian, a member is two i32, and text is UTF-8.
 *
 * <pre>
 * 1 Serving  term i64, office
 * 2 Closed   term i64, any number of (member, number i64)
 * 3 Letter   member, term i64, number i64, wantsAnswer u8, length of the key i32, key, payload
 * 4 Answer   member, number i64, outcome u8, payload
 * </pre>
 */
public final class PostCodec {

    private static final byte SERVING = 1;
    private static final byte CLOSED = 2;
    private static final byte LETTER = 3;
    private static final byte ANSWER = 4;
    private static final int MEMBER_BYTES = 2 * Integer.BYTES;

    private PostCodec() {}

    public static byte[] encode(final Frame frame) {
        if (frame instanceof Frame.Serving serving) {
            final byte[] office = serving.office().getBytes(StandardCharsets.UTF_8);
            return begin(SERVING, Long.BYTES + office.length)
                    .putLong(serving.term())
                    .put(office)
                    .array();
        }
        if (frame instanceof Frame.Closed closed) {
            final ByteBuffer buffer = ByteBuffer.allocate(
                            1 + Long.BYTES + closed.taken().size() * (MEMBER_BYTES + Long.BYTES))
                    .put(CLOSED)
                    .putLong(closed.term());
            closed.taken().forEach((member, number) -> put(buffer, member).putLong(number));
            return buffer.array();
        }
        if (frame instanceof Frame.Letter letter) {
            final byte[] key = letter.key().getBytes(StandardCharsets.UTF_8);
            final int fixed = MEMBER_BYTES + 2 * Long.BYTES + 1 + Integer.BYTES;
            return put(begin(LETTER, fixed + key.length + letter.payload().length), letter.to())
                    .putLong(letter.term())
                    .putLong(letter.number())
                    .put((byte) (letter.wantsAnswer() ? 1 : 0))
                    .putInt(key.length)
                    .put(key)
                    .put(letter.payload())
                    .array();
        }
        final Frame.Answer answer = (Frame.Answer) frame;
        return put(begin(ANSWER, MEMBER_BYTES + Long.BYTES + 1 + answer.payload().length), answer.to())
                .putLong(answer.number())
                .put(codeOf(answer.outcome()))
                .put(answer.payload())
                .array();
    }

    /** Whether these bytes are a letter or an answer for another member, which need not be decoded. */
    public static boolean isForAnother(final byte[] bytes, final GroupMember self) {
        if (bytes.length <= MEMBER_BYTES || (bytes[0] != LETTER && bytes[0] != ANSWER)) {
            return false;
        }
        final ByteBuffer buffer = ByteBuffer.wrap(bytes, 1, MEMBER_BYTES);
        return buffer.getInt() != self.node().value() || buffer.getInt() != self.number();
    }

    /** Empty if the bytes are no frame. */
    public static Optional<Frame> decode(final byte[] bytes) {
        final ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            return Optional.ofNullable(
                    switch (in.get()) {
                        case SERVING -> new Frame.Serving(in.getLong(), text(in, in.remaining()));
                        case CLOSED -> new Frame.Closed(in.getLong(), taken(in));
                        case LETTER ->
                            new Frame.Letter(
                                    member(in),
                                    in.getLong(),
                                    in.getLong(),
                                    in.get() != 0,
                                    text(in, in.getInt()),
                                    rest(in));
                        case ANSWER -> new Frame.Answer(member(in), in.getLong(), outcomeOf(in.get()), rest(in));
                        default -> null;
                    });
        } catch (final BufferUnderflowException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    private static byte codeOf(final Frame.Outcome outcome) {
        return switch (outcome) {
            case DONE -> 1;
            case NOT_HANDLED -> 2;
            case REFUSED -> 3;
            case UNKNOWN -> 4;
        };
    }

    private static Frame.Outcome outcomeOf(final byte code) {
        return switch (code) {
            case 1 -> Frame.Outcome.DONE;
            case 2 -> Frame.Outcome.NOT_HANDLED;
            case 3 -> Frame.Outcome.REFUSED;
            default -> Frame.Outcome.UNKNOWN;
        };
    }

    private static ByteBuffer begin(final byte kind, final int bytes) {
        return ByteBuffer.allocate(1 + bytes).put(kind);
    }

    private static ByteBuffer put(final ByteBuffer buffer, final GroupMember member) {
        return buffer.putInt(member.node().value()).putInt(member.number());
    }

    private static GroupMember member(final ByteBuffer in) {
        return new GroupMember(new NodeId(in.getInt()), in.getInt());
    }

    private static SortedMap<GroupMember, Long> taken(final ByteBuffer in) {
        final SortedMap<GroupMember, Long> taken = new TreeMap<>();
        while (in.hasRemaining()) {
            taken.put(member(in), in.getLong());
        }
        return taken;
    }

    private static String text(final ByteBuffer in, final int length) {
        return new String(bytes(in, length), StandardCharsets.UTF_8);
    }

    private static byte[] rest(final ByteBuffer in) {
        return bytes(in, in.remaining());
    }

    private static byte[] bytes(final ByteBuffer in, final int length) {
        if (length < 0 || length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
