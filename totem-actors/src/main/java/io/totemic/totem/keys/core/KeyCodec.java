/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.keys.core;

import io.totemic.protocol.KeyStatus.MemberKeys;
import io.totemic.protocol.crypto.KeyRing;
import io.totemic.protocol.message.KeyState;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes messages about keys, little-endian: type u8, and then for 1 (told) activation u64, active u16, retired u16,
 * count u8 and as many ids u16; for 2 (activate) and 3 (retire) key id u16 and ticket u32; for 4 (offered) key id u16,
 * suite u8 and wanted u8. A contribution to the synchronisation of a ring is a message of type 1 or 4, or empty.
 */
final class KeyCodec {

    private static final byte TOLD = 1;
    private static final byte ACTIVATE = 2;
    private static final byte RETIRE = 3;
    private static final byte OFFERED = 4;
    private static final int OFFERED_BYTES = 5;
    private static final int REPORTED_BYTES = 14;
    private static final int ORDER_BYTES = 7;

    private KeyCodec() {}

    static byte[] encode(final KeyMessage message) {
        if (message instanceof KeyMessage.Told received) {
            final List<Integer> live = received.keys().live();
            final KeyState state = received.keys().state();
            final byte[] body = new byte[REPORTED_BYTES + live.size() * Short.BYTES];
            final ByteBuffer bytes = over(body)
                    .put(TOLD)
                    .putLong(state.activation())
                    .putShort((short) state.active())
                    .putShort((short) state.retired())
                    .put((byte) live.size());
            live.forEach(keyId -> bytes.putShort(keyId.shortValue()));
            return body;
        }
        if (message instanceof KeyMessage.Offered offered) {
            final byte[] body = new byte[OFFERED_BYTES];
            over(body)
                    .put(OFFERED)
                    .putShort((short) offered.keyId())
                    .put((byte) offered.suite())
                    .put((byte) (offered.isWanted() ? 1 : 0));
            return body;
        }
        if (message instanceof KeyMessage.Activate activate) {
            return order(ACTIVATE, activate.keyId(), activate.ticket());
        }
        final KeyMessage.Retire retire = (KeyMessage.Retire) message;
        return order(RETIRE, retire.keyId(), retire.ticket());
    }

    private static byte[] order(final byte type, final int keyId, final int ticket) {
        final byte[] body = new byte[ORDER_BYTES];
        over(body).put(type).putShort((short) keyId).putInt(ticket);
        return body;
    }

    private static ByteBuffer over(final byte[] body) {
        return ByteBuffer.wrap(body).order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Decodes a message; null if these bytes are not one. */
    static KeyMessage decode(final byte[] body) {
        final ByteBuffer bytes = over(body);
        try {
            final KeyMessage message = switch (bytes.get()) {
                case TOLD -> received(bytes);
                case ACTIVATE -> new KeyMessage.Activate(id(bytes), bytes.getInt());
                case RETIRE -> new KeyMessage.Retire(id(bytes), bytes.getInt());
                case OFFERED -> new KeyMessage.Offered(id(bytes), bytes.get() & 0xFF, bytes.get() != 0);
                default -> null;
            };
            return bytes.hasRemaining() ? null : message;
        } catch (final BufferUnderflowException tooShort) {
            return null;
        }
    }

    private static KeyMessage received(final ByteBuffer bytes) {
        final KeyState state = new KeyState(bytes.getLong(), id(bytes), id(bytes));
        final int count = bytes.get();
        if (state.activation() < 0 || count < 1 || count > KeyRing.LIVE_MAX) {
            return null;
        }
        final List<Integer> live = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            live.add(id(bytes));
        }
        return live.contains(state.active()) && !live.contains(state.retired())
                ? new KeyMessage.Told(new MemberKeys(state, live))
                : null;
    }

    private static int id(final ByteBuffer bytes) {
        return bytes.getShort() & 0xFFFF;
    }
}
