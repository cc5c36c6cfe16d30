/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.RepeatableMachine.Numbered;
import io.totemic.replicated.engine.RepeatableMachine.Remembered;
import io.totemic.spi.Visit;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.pcollections.TreePMap;

/**
 * Puts what concerns {@link Guests} before the bytes of a command or a state. Without guests nothing is put
 * there. Big-endian:
 *
 * <pre>
 * identity  key i64, epoch i64, timeout in ms i32, length u8, name in UTF-8
 * member    node i32, number i32
 * place     life i64, index i64
 *
 * attach    0xFF, u8 = 1, identity, may create u8, answered below i64
 * end       0xFF, u8 = 2, key i64, place
 * revoke    0xFF, u8 = 3, key i64
 * send      0xFF, u8 = 4, key i64, epoch i64, number i64, after i64, answered below i64, the command
 *
 * state     i32 = -1, length i32 of the next two, last number i32, guests, the state
 * guest     identity, member, host member, place, u8 (1 orphan, 2 revoked), last i64, floor i64, count i32, answers
 * answer    number i64, length i32, result
 * </pre>
 */
final class GuestCodecs {

    private static final byte MARK = -1;
    private static final int SEND_BYTES = 2 + 5 * Long.BYTES;
    private static final int ATTACH_BYTES_MAX = 320;

    private GuestCodecs() {}

    /** {@code command} is empty unless the guest sends one. */
    static byte[] encode(final GuestCommand guest, final byte[] command) {
        if (guest instanceof GuestCommand.Send send) {
            return ByteBuffer.allocate(SEND_BYTES + command.length)
                    .put(MARK)
                    .put((byte) 4)
                    .putLong(send.key())
                    .putLong(send.epoch())
                    .putLong(send.number())
                    .putLong(send.after())
                    .putLong(send.answeredBelow())
                    .put(command)
                    .array();
        }
        final ByteBuffer buffer = ByteBuffer.allocate(ATTACH_BYTES_MAX).put(MARK);
        if (guest instanceof GuestCommand.Attach attach) {
            put(buffer.put((byte) 1), attach.identity())
                    .put((byte) (attach.mayCreate() ? 1 : 0))
                    .putLong(attach.answeredBelow());
        } else if (guest instanceof GuestCommand.End end) {
            put(buffer.put((byte) 2).putLong(end.key()), end.since());
        } else {
            buffer.put((byte) 3).putLong(guest.key());
        }
        return Arrays.copyOf(buffer.array(), buffer.position());
    }

    /** Takes the part of a command that concerns a guest; null if it has none. */
    static GuestCommand takeCommand(final ByteBuffer buffer) {
        if (!buffer.hasRemaining() || buffer.get(buffer.position()) != MARK) {
            return null;
        }
        buffer.get();
        final byte kind = buffer.get();
        return switch (kind) {
            case 1 -> new GuestCommand.Attach(identity(buffer), buffer.get() != 0, buffer.getLong());
            case 2 -> new GuestCommand.End(buffer.getLong(), place(buffer));
            case 3 -> new GuestCommand.Revoke(buffer.getLong());
            case 4 ->
                new GuestCommand.Send(
                        buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong(), buffer.getLong());
            default -> throw new UnreadableMessageException("a command for a guest has kind " + kind, null);
        };
    }

    /**
     * The codec of a state with its guests.
     *
     * @param results empty if the guests number no writes
     */
    static <S, R> PayloadCodec<Remembered<S, R>> states(
            final PayloadCodec<Remembered<S, R>> withoutGuests,
            final Optional<PayloadCodec<R>> results,
            final ToLongFunction<R> sizes) {
        return new WrappingCodec<Remembered<S, R>, Remembered<S, R>>(withoutGuests, Function.identity()) {
            @Override
            public ByteSource write(final Remembered<S, R> state) {
                if (state.guests().isEmpty()) {
                    return wrapped.write(state);
                }
                final byte[] guests = bytesOf(state.guests(), results);
                return ByteSource.of(bytesOf(MARK))
                        .followedBy(ByteSource.of(bytesOf(guests.length)))
                        .followedBy(ByteSource.of(guests))
                        .followedBy(wrapped.write(state));
            }

            @Override
            public Remembered<S, R> read(final ByteSource bytes) {
                try {
                    final int first = bytes.takeInt();
                    if (first != MARK) {
                        return wrapped.read(ByteSource.of(bytesOf(first)).followedBy(bytes));
                    }
                    final Guests<R> guests = guests(ByteBuffer.wrap(bytes.take(bytes.takeInt())), results, sizes);
                    return wrapped.read(bytes).with(guests);
                } catch (final BufferUnderflowException | IllegalArgumentException | NoSuchElementException e) {
                    throw new UnreadableMessageException("the guests of a state cannot be read", e);
                }
            }
        };
    }

    private static byte[] bytesOf(final int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private static <R> byte[] bytesOf(final Guests<R> guests, final Optional<PayloadCodec<R>> results) {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(bytesOf(guests.lastNumber()));
        for (final Guest guest : guests.byKey().values()) {
            final Ledger<R> ledger = guests.ledgerOf(guest.key());
            final ByteBuffer buffer = put(ByteBuffer.allocate(2 * ATTACH_BYTES_MAX), guest.identity());
            put(put(put(buffer, guest.member()), guest.host()), guest.since());
            buffer.put((byte) ((guest.isOrphan() ? 1 : 0) | (guest.isRevoked() ? 2 : 0)));
            buffer.putLong(ledger.last()).putLong(ledger.floor()).putInt(ledger.count());
            out.write(buffer.array(), 0, buffer.position());
            ledger.answers().toMap().forEach((number, answer) -> {
                final byte[] result = results.orElseThrow().encode(answer);
                out.writeBytes(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                        .putLong(number)
                        .putInt(result.length)
                        .array());
                out.writeBytes(result);
            });
        }
        return out.toByteArray();
    }

    private static <R> Guests<R> guests(
            final ByteBuffer buffer, final Optional<PayloadCodec<R>> results, final ToLongFunction<R> sizes) {
        Guests<R> guests = new Guests<>(TreePMap.empty(), TreePMap.empty(), buffer.getInt(), 0);
        while (buffer.hasRemaining()) {
            final Visit.Identity identity = identity(buffer);
            final GroupMember member = member(buffer);
            final GroupMember host = member(buffer);
            final Place since = place(buffer);
            final int flags = buffer.get();
            final long last = buffer.getLong();
            final long floor = buffer.getLong();
            final TreeMap<Long, R> answers = new TreeMap<>();
            for (int left = buffer.getInt(); left > 0; left--) {
                answers.put(buffer.getLong(), results.orElseThrow().decode(take(buffer, buffer.getInt())));
            }
            guests = guests.with(new Guest(identity, member, host, since, (flags & 1) != 0, (flags & 2) != 0))
                    .with(identity.key(), Ledger.of(last, floor, TreePMap.from(answers), sizes));
        }
        return guests;
    }

    private static ByteBuffer put(final ByteBuffer buffer, final Visit.Identity identity) {
        final byte[] name = identity.name().getBytes(StandardCharsets.UTF_8);
        return buffer.putLong(identity.key())
                .putLong(identity.epoch())
                .putInt((int) identity.timeout().toMillis())
                .put((byte) name.length)
                .put(name);
    }

    private static Visit.Identity identity(final ByteBuffer buffer) {
        final long key = buffer.getLong();
        final long epoch = buffer.getLong();
        final Duration timeout = Duration.ofMillis(buffer.getInt());
        final byte[] name = take(buffer, Byte.toUnsignedInt(buffer.get()));
        return new Visit.Identity(key, epoch, new String(name, StandardCharsets.UTF_8), timeout);
    }

    private static ByteBuffer put(final ByteBuffer buffer, final GroupMember member) {
        return buffer.putInt(member.node().value()).putInt(member.number());
    }

    private static GroupMember member(final ByteBuffer buffer) {
        return new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
    }

    private static ByteBuffer put(final ByteBuffer buffer, final Place place) {
        return buffer.putLong(place.life()).putLong(place.index());
    }

    private static Place place(final ByteBuffer buffer) {
        return new Place(buffer.getLong(), buffer.getLong());
    }

    static byte[] take(final ByteBuffer buffer, final int length) {
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }

    /** The bytes that follow the number of a command, or are all of it in a state without {@link Sessions}. */
    static <C> byte[] encode(final Numbered<C> numbered, final PayloadCodec<C> commands) {
        final byte[] command = numbered.command() == null ? new byte[0] : commands.encode(numbered.command());
        return numbered.guest() == null ? command : encode(numbered.guest(), command);
    }

    /** Takes the command of the state machine that follows this part; null if the part stands alone. */
    static <C> C takeRest(final ByteBuffer buffer, final GuestCommand guest, final PayloadCodec<C> commands) {
        return guest == null || guest instanceof GuestCommand.Send
                ? commands.decode(take(buffer, buffer.remaining()))
                : null;
    }
}
