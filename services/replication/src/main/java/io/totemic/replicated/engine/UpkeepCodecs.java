/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.data.Serial;
import io.totemic.protocol.ByteSource;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.replicated.engine.core.Upkeep;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.pcollections.TreePMap;

/**
 * Puts {@link Upkeep} before the bytes of a command or a state, in the way of {@link GuestCodecs}. Big-endian:
 *
 * <pre>
 * leap   0xFF, u8 = 5, life i64, index i64, ticks u8, the command
 * limit  0xFF, u8 = 6, bytes i64
 * relay  0xFF, u8 = 7, name, the serial before it, its serial, the command
 * name   length u8, UTF-8
 * serial life i64, index i64, index i32
 *
 * state  i32 = -2, limit i64, the state; only if it has a limit
 * state  i32 = -3, number i32, the name and the serial of each mark, the state as above; only if it has marks
 * </pre>
 */
final class UpkeepCodecs {

    private static final short LEAP = (short) 0xFF05;
    private static final short LIMIT = (short) 0xFF06;
    private static final short RELAYED = (short) 0xFF07;
    private static final int WITH_LIMIT = -2;
    private static final int WITH_MARKS = -3;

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
        if (upkeep instanceof Upkeep.Relayed relayed) {
            final byte[] mark = bytesOf(relayed.source(), relayed.after());
            final ByteBuffer buffer = ByteBuffer.allocate(Short.BYTES + mark.length + Serial.BYTES + command.length);
            return relayed.serial()
                    .putInto(buffer.putShort(RELAYED).put(mark))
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

    private static byte[] bytesOf(final String source, final Serial serial) {
        final byte[] name = source.getBytes(StandardCharsets.UTF_8);
        return serial.putInto(ByteBuffer.allocate(1 + name.length + Serial.BYTES)
                        .put((byte) name.length)
                        .put(name))
                .array();
    }

    /** Bytes that are no UTF-8 could grow beyond what their length can say. */
    private static String nameOf(final byte[] bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (final CharacterCodingException e) {
            throw new UnreadableMessageException("the name of a map is no text", e);
        }
    }

    /** Takes the upkeep of a command; null if it has none. */
    static Upkeep take(final ByteBuffer buffer) {
        final short kind = buffer.remaining() < Short.BYTES ? 0 : buffer.getShort(buffer.position());
        if (kind != LEAP && kind != LIMIT && kind != RELAYED) {
            return null;
        }
        buffer.getShort();
        if (kind == RELAYED) {
            final String source = nameOf(GuestCodecs.take(buffer, Byte.toUnsignedInt(buffer.get())));
            return new Upkeep.Relayed(source, Serial.takeFrom(buffer), Serial.takeFrom(buffer));
        }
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

    /** The codec of a state with its limit and its marks. */
    static <S, R> PayloadCodec<Remembered<S, R>> states(final PayloadCodec<Remembered<S, R>> withoutLimit) {
        return new WrappingCodec<Remembered<S, R>, Remembered<S, R>>(withoutLimit, Function.identity()) {
            @Override
            public ByteSource write(final Remembered<S, R> state) {
                if (state.marks().isEmpty()) {
                    return writeWithLimit(state);
                }
                final ByteArrayOutputStream head = new ByteArrayOutputStream();
                head.writeBytes(ByteBuffer.allocate(2 * Integer.BYTES)
                        .putInt(WITH_MARKS)
                        .putInt(state.marks().size())
                        .array());
                state.marks().forEach((source, last) -> head.writeBytes(bytesOf(source, last)));
                return ByteSource.of(head.toByteArray()).followedBy(writeWithLimit(state));
            }

            private ByteSource writeWithLimit(final Remembered<S, R> state) {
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
                    byte[] first = bytes.take(Integer.BYTES);
                    final Map<String, Serial> marks = new TreeMap<>();
                    if (ByteBuffer.wrap(first).getInt() == WITH_MARKS) {
                        for (int left = bytes.takeInt(); left > 0; left--) {
                            marks.put(
                                    nameOf(bytes.take(Byte.toUnsignedInt(bytes.take(1)[0]))),
                                    Serial.takeFrom(ByteBuffer.wrap(bytes.take(Serial.BYTES))));
                        }
                        first = bytes.take(Integer.BYTES);
                    }
                    return readWithLimit(first, bytes).withMarks(TreePMap.from(marks));
                } catch (final BufferUnderflowException e) {
                    throw new UnreadableMessageException("the limit or the marks of a state cannot be read", e);
                }
            }

            private Remembered<S, R> readWithLimit(final byte[] first, final ByteSource bytes) {
                if (ByteBuffer.wrap(first).getInt() != WITH_LIMIT) {
                    return wrapped.read(ByteSource.of(first).followedBy(bytes));
                }
                final long limitBytes =
                        checked(ByteBuffer.wrap(bytes.take(Long.BYTES)).getLong());
                return wrapped.read(bytes).withLimit(limitBytes);
            }
        };
    }
}
