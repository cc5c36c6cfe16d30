/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.core.Upkeep;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/**
 * Puts {@link Upkeep} before the bytes of a command or a state, in the way of {@link GuestCodecs}. Big-endian:
 *
 * <pre>
 * leap   0xFF, u8 = 5, life i64, index i64, ticks u8, the command
 * limit  0xFF, u8 = 6, bytes i64
 *
 * state  i32 = -2, limit i64, the state; only if it has a limit
 * </pre>
 */
final class UpkeepCodecs {

    private static final short LEAP = (short) 0xFF05;
    private static final short LIMIT = (short) 0xFF06;
    private static final int WITH_LIMIT = -2;

    private UpkeepCodecs() {}

    static byte[] encode(final Upkeep upkeep, final byte[] command) {
        if (upkeep instanceof Upkeep.Leap leap) {
            return ByteBuffer.allocate(Short.BYTES + 2 * Long.BYTES + 1 + command.length)
                    .putShort(LEAP)
                    .putLong(leap.after().life())
                    .putLong(leap.after().index())
                    .put((byte) leap.ticks())
                    .put(command)
                    .array();
        }
        return upkeep instanceof Upkeep.Limit limit
                ? ByteBuffer.allocate(Short.BYTES + Long.BYTES)
                        .putShort(LIMIT)
                        .putLong(limit.bytes())
                        .array()
                : command;
    }

    /** Takes the upkeep of a command; null if it has none. */
    static Upkeep take(final ByteBuffer buffer) {
        final short kind = buffer.remaining() < Short.BYTES ? 0 : buffer.getShort(buffer.position());
        if (kind != LEAP && kind != LIMIT) {
            return null;
        }
        buffer.getShort();
        return kind == LEAP
                ? new Upkeep.Leap(new Place(buffer.getLong(), buffer.getLong()), Byte.toUnsignedInt(buffer.get()))
                : new Upkeep.Limit(checked(buffer.getLong()));
    }

    private static long checked(final long limitBytes) {
        if (limitBytes < 0 || limitBytes > StateLimits.BYTES_MAX) {
            throw new UnreadableMessageException("a state cannot have a limit of " + limitBytes + " bytes", null);
        }
        return limitBytes;
    }

    /** The codec of a state with its limit. */
    static <S, R> PayloadCodec<Remembered<S, R>> states(final PayloadCodec<Remembered<S, R>> withoutLimit) {
        return new WrappingCodec<Remembered<S, R>, Remembered<S, R>>(withoutLimit, Function.identity()) {
            @Override
            public ByteSource write(final Remembered<S, R> state) {
                if (state.limitBytes() == 0) {
                    return wrapped.write(state);
                }
                final ByteBuffer head = ByteBuffer.allocate(Integer.BYTES + Long.BYTES);
                return ByteSource.of(head.putInt(WITH_LIMIT)
                                .putLong(state.limitBytes())
                                .array())
                        .followedBy(wrapped.write(state));
            }

            @Override
            public Remembered<S, R> read(final ByteSource bytes) {
                try {
                    final byte[] first = bytes.take(Integer.BYTES);
                    if (ByteBuffer.wrap(first).getInt() != WITH_LIMIT) {
                        return wrapped.read(ByteSource.of(first).followedBy(bytes));
                    }
                    final long limitBytes =
                            checked(ByteBuffer.wrap(bytes.take(Long.BYTES)).getLong());
                    return wrapped.read(bytes).withLimit(limitBytes);
                } catch (final BufferUnderflowException e) {
                    throw new UnreadableMessageException("the limit of a state cannot be read", e);
                }
            }
        };
    }
}
