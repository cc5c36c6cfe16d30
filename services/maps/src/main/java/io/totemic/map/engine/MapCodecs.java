/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.map.core.Fences;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.core.Outbox;
import io.totemic.map.core.Sweeps;
import io.totemic.map.core.Testimony;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Condition;
import io.totemic.map.data.Extras;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Serial;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.StreamingCodec;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.pcollections.TreePSet;

/**
 * What the replicas of a map send to each other. Big-endian; each message begins with the number of the format, u8 = 1.
 *
 * <pre>
 * bytes    length i32, content
 * version  life i64, index i64
 * stored   bytes, version, tick of its end i64, owner: u8 = 1, node i32, number i32; nine zeros if there is none
 *
 * write    u8 = 1, limit i64, number of changes i32, changes: action u8, condition u8, version, ticks i64,
 *          is owned u8, key bytes, for a put also value bytes
 *          then hints, unless there are none
 * hints    flags u8 (1 former entry wanted, 2 canonical keys, 4 turn, 8 spans), spare ticks u8,
 *          for a turn ticket i64 and ms i32, and if it has spans their number i32 and each span
 * tick     u8 = 2, number i64
 * fenced   u8 = 3, fence, then a write without its first byte
 * attested u8 = 4, fence, after sweep i64, is of key u8, then a write without its first byte
 * extended u8 = 5, carrier i32, extras, then one of the three writes above
 * deliver  u8 = 6, group text, serial
 * fence    name bytes, token as a version; a token of zeros removes the fence
 *
 * written  u8 = 1, version, if the former entry is known u8 = 1, and stored if there was one
 * unmet    u8 = 2, index of the change i32, stored if there is an entry; for the range n, the index is -1 - n
 * full     u8 = 3, bytes i64
 * ticked   u8 = 4, is next u8
 * stale    u8 = 5, latest token as a version
 *
 * state    tick i64, entries: key bytes, stored
 * </pre>
 *
 * <p>A state that has fences has format 2, with their number i32 and each fence after the tick. One that
 * has fences to sweep has format 3, in which these follow: the number of sweeps i64, the lists of recent and of older
 * names, each after its length i32, and the highest swept token as a version. A state with an outbox begins with
 * u8 = 4 and that outbox, and one of the other formats follows.
 * {@link TransactionCodecs} has the parts that only transactions need.
 *
 * <p>None of these formats is an old one: the content of a state decides which it has, in a file and in a transfer.
 */
final class MapCodecs {

    private static final byte FORMAT = 1;
    private static final byte FORMAT_WITH_FENCES = 2;
    private static final byte FORMAT_WITH_SWEEPS = 3;
    private static final byte FORMAT_WITH_OUTBOX = 4;

    private static final byte WRITE = 1;
    private static final byte TICK = 2;
    private static final byte FENCED = 3;
    private static final byte ATTESTED = 4;
    private static final byte EXTENDED = 5;
    private static final byte DELIVERED = 6;
    private static final byte WRITTEN = 1;
    private static final byte UNMET = 2;
    private static final byte FULL = 3;
    private static final byte TICKED = 4;
    private static final byte STALE = 5;

    private static final int WANTS_FORMER = 1;
    private static final int CANONICAL_KEYS = 2;
    private static final int TURN = 4;
    private static final int SPANS = 8;

    private static final int VERSION_BYTES = 2 * Long.BYTES;
    private static final int STORED_BYTES = Integer.BYTES + VERSION_BYTES + Long.BYTES + 1 + 2 * Integer.BYTES;
    private static final int CHANGE_BYTES = 3 + VERSION_BYTES + Long.BYTES + Integer.BYTES;

    /** Actions and conditions are sent as their positions in these lists, so new ones come last. */
    private static final List<Change.Action> ACTIONS = List.of(
            Change.Action.PUT,
            Change.Action.REMOVE,
            Change.Action.TOUCH,
            Change.Action.CHECK,
            Change.Action.PUT_KEEPING_LIFETIME,
            Change.Action.ADD,
            Change.Action.REMOVE_PREFIX);

    private static final List<Condition.Kind> CONDITIONS = List.of(
            Condition.Kind.ANY,
            Condition.Kind.ABSENT,
            Condition.Kind.PRESENT,
            Condition.Kind.VERSION,
            Condition.Kind.OWN_VERSION);

    static final PayloadCodec<MapCommand> COMMANDS = codec(MapCodecs::encodeCommand, MapCodecs::decodeCommand);
    static final PayloadCodec<MapResult> RESULTS = codec(MapCodecs::encodeResult, MapCodecs::decodeResult);
    static final PayloadCodec<MapState> STATES = new States(UnaryOperator.identity());

    private MapCodecs() {}

    /** Like {@link #STATES}, with a last step for each state that is decoded. */
    static PayloadCodec<MapState> states(final UnaryOperator<MapState> finish) {
        return new States(finish);
    }

    private static <T> PayloadCodec<T> codec(
            final Function<T, ByteBuffer> encode, final Function<ByteBuffer, T> decode) {
        return new PayloadCodec<>() {
            @Override
            public byte[] encode(final T message) {
                return encode.apply(message).array();
            }

            @Override
            public T decode(final byte[] payload) {
                final ByteBuffer buffer = ByteBuffer.wrap(payload);
                try {
                    checkFormat(buffer.get());
                    return decode.apply(buffer);
                } catch (final BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
                    throw new UnreadableMessageException("these " + payload.length + " bytes are not of a map", e);
                }
            }
        };
    }

    private static ByteBuffer allocate(final long bytes) {
        return ByteBuffer.allocate(Math.toIntExact(1 + bytes)).put(FORMAT);
    }

    private static ByteBuffer encodeCommand(final MapCommand command) {
        if (command instanceof MapCommand.Tick tick) {
            return allocate(1 + Long.BYTES).put(TICK).putLong(tick.number());
        }
        if (command instanceof MapCommand.Delivered delivered) {
            final ByteBuffer buffer = allocate(1 + TransactionCodecs.lengthOf(delivered.group()) + Serial.BYTES)
                    .put(DELIVERED);
            TransactionCodecs.put(buffer, delivered.group());
            return delivered.last().putInto(buffer);
        }
        final MapCommand.Write write = (MapCommand.Write) command;
        long length = 1L + Long.BYTES + Integer.BYTES + lengthOf(write.hints());
        for (final Change change : write.changes()) {
            length += CHANGE_BYTES + change.key().length();
            length +=
                    change.value() == null ? 0 : Integer.BYTES + change.value().length();
        }
        final ByteBuffer buffer = begin(write, length);
        buffer.putLong(write.limitBytes()).putInt(write.changes().size());
        for (final Change change : write.changes()) {
            final Place version = change.condition().version();
            buffer.put((byte) ACTIONS.indexOf(change.action()))
                    .put((byte) CONDITIONS.indexOf(change.condition().kind()));
            putVersion(buffer, version == null ? Place.NONE : version);
            buffer.putLong(change.ticks()).put((byte) (change.isOwned() ? 1 : 0));
            putBytes(buffer, change.key());
            if (change.value() != null) {
                putBytes(buffer, change.value());
            }
        }
        putHints(buffer, write.hints());
        return buffer;
    }

    private static ByteBuffer begin(final MapCommand.Write write, final long length) {
        final Fence fence = write.fence();
        if (fence == null) {
            return allocate(write, length).put(WRITE);
        }
        return write.testimony().equals(Testimony.NONE)
                ? putFence(allocate(write, length + lengthOf(fence)).put(FENCED), fence)
                : putFence(
                                allocate(write, length + lengthOf(fence) + Long.BYTES + 1)
                                        .put(ATTESTED),
                                fence)
                        .putLong(write.testimony().afterSweep())
                        .put((byte) (write.testimony().isOfKey() ? 1 : 0));
    }

    private static ByteBuffer allocate(final MapCommand.Write write, final long length) {
        if (write.extras().isEmpty()) {
            return allocate(length);
        }
        final ByteBuffer buffer = allocate(1 + Integer.BYTES + TransactionCodecs.lengthOf(write.extras()) + length);
        TransactionCodecs.put(buffer.put(EXTENDED).putInt(write.carrier()), write.extras());
        return buffer;
    }

    private static int lengthOf(final Fence fence) {
        return Integer.BYTES + fence.name().length() + VERSION_BYTES;
    }

    private static ByteBuffer putFence(final ByteBuffer buffer, final Fence fence) {
        putBytes(buffer, fence.name());
        putVersion(buffer, fence.token());
        return buffer;
    }

    private static long lengthOf(final Hints hints) {
        if (hints.turn() == null) {
            return hints.equals(Hints.NONE) ? 0 : 2;
        }
        final long spanBytes = hints.turn().spans().stream()
                .mapToLong(TransactionCodecs::lengthOf)
                .sum();
        return 2 + Long.BYTES + Integer.BYTES + (spanBytes == 0 ? 0 : Integer.BYTES + spanBytes);
    }

    private static void putHints(final ByteBuffer buffer, final Hints hints) {
        final List<Span> spans = hints.turn() == null ? List.of() : hints.turn().spans();
        if (!hints.equals(Hints.NONE)) {
            final int flags = (hints.wantsFormer() ? WANTS_FORMER : 0)
                    | (hints.hasCanonicalKeys() ? CANONICAL_KEYS : 0)
                    | (hints.turn() == null ? 0 : TURN)
                    | (spans.isEmpty() ? 0 : SPANS);
            buffer.put((byte) flags).put((byte) hints.spareTicks());
        }
        if (hints.turn() != null) {
            buffer.putLong(hints.turn().ticket()).putInt(hints.turn().lengthMs());
        }
        if (!spans.isEmpty()) {
            buffer.putInt(spans.size());
            spans.forEach(span -> TransactionCodecs.put(buffer, span));
        }
    }

    private static Hints getHints(final ByteBuffer buffer) {
        if (!buffer.hasRemaining()) {
            return Hints.NONE;
        }
        final int flags = buffer.get();
        return new Hints(
                (flags & WANTS_FORMER) != 0,
                (flags & CANONICAL_KEYS) != 0,
                Byte.toUnsignedInt(buffer.get()),
                (flags & TURN) == 0
                        ? null
                        : new Hints.Turn(
                                buffer.getLong(),
                                buffer.getInt(),
                                (flags & SPANS) == 0
                                        ? List.of()
                                        : TransactionCodecs.getAll(buffer, TransactionCodecs::getSpan)));
    }

    private static MapCommand decodeCommand(final ByteBuffer buffer) {
        final byte type = buffer.get();
        if (type == TICK) {
            return new MapCommand.Tick(buffer.getLong());
        }
        if (type == DELIVERED) {
            return new MapCommand.Delivered(TransactionCodecs.getText(buffer), Serial.takeFrom(buffer));
        }
        if (type != EXTENDED) {
            return getWrite(type, Extras.NONE, 0, buffer);
        }
        final int carrier = buffer.getInt();
        final Extras extras = TransactionCodecs.getExtras(buffer);
        return getWrite(buffer.get(), extras, extras.isEmpty() ? 0 : carrier, buffer);
    }

    private static MapCommand getWrite(
            final byte type, final Extras extras, final int carrier, final ByteBuffer buffer) {
        if (type != WRITE && type != FENCED && type != ATTESTED) {
            throw new UnreadableMessageException("a command of a map has type " + type + ", must be 1..6", null);
        }
        final Fence fence = type == WRITE ? null : new Fence(getBytes(buffer), getVersion(buffer));
        final Testimony testimony =
                type == ATTESTED ? new Testimony(buffer.getLong(), buffer.get() != 0) : Testimony.NONE;
        final long limitBytes = buffer.getLong();
        final List<Change> changes = new ArrayList<>();
        for (int left = buffer.getInt(); left > 0; left--) {
            final Change.Action action = ACTIONS.get(buffer.get());
            final Condition.Kind kind = CONDITIONS.get(buffer.get());
            final Place version = getVersion(buffer);
            final long ticks = buffer.getLong();
            final boolean isOwned = buffer.get() != 0;
            final Bytes key = getBytes(buffer);
            changes.add(new Change(
                    key,
                    new Condition(
                            kind,
                            kind == Condition.Kind.VERSION || kind == Condition.Kind.OWN_VERSION ? version : null),
                    action,
                    action.hasValue() ? getBytes(buffer) : null,
                    ticks,
                    isOwned));
        }
        return new MapCommand.Write(changes, limitBytes, getHints(buffer), fence, testimony, extras, carrier);
    }

    private static ByteBuffer encodeResult(final MapResult result) {
        if (result instanceof MapResult.Unmet unmet) {
            final Stored current = unmet.current();
            final ByteBuffer buffer = allocate(1 + Integer.BYTES + (current == null ? 0 : lengthOf(current)))
                    .put(UNMET)
                    .putInt(unmet.change());
            if (current != null) {
                putStored(buffer, current);
            }
            return buffer;
        }
        if (result instanceof MapResult.RangeChanged changed) {
            return allocate(1 + Integer.BYTES).put(UNMET).putInt(-1 - changed.range());
        }
        if (result instanceof MapResult.Full full) {
            return allocate(1 + Long.BYTES).put(FULL).putLong(full.bytes());
        }
        if (result instanceof MapResult.Stale stale) {
            final ByteBuffer buffer = allocate(1 + VERSION_BYTES).put(STALE);
            putVersion(buffer, stale.latest());
            return buffer;
        }
        if (result instanceof MapResult.Ticked ticked) {
            return allocate(2).put(TICKED).put((byte) (ticked.isNext() ? 1 : 0));
        }
        final MapResult.Written written = (MapResult.Written) result;
        final long formerBytes = written.former() == null ? 0 : lengthOf(written.former());
        final ByteBuffer buffer = allocate(1 + VERSION_BYTES + (written.isFormerKnown() ? 1 + formerBytes : 0))
                .put(WRITTEN);
        putVersion(buffer, written.version());
        if (written.isFormerKnown()) {
            buffer.put((byte) 1);
        }
        if (written.former() != null) {
            putStored(buffer, written.former());
        }
        return buffer;
    }

    private static MapResult getWritten(final ByteBuffer buffer) {
        final Place version = getVersion(buffer);
        return buffer.hasRemaining() && buffer.get() == 1
                ? new MapResult.Written(version, true, buffer.hasRemaining() ? getStored(buffer) : null)
                : new MapResult.Written(version);
    }

    private static MapResult getUnmet(final int index, final ByteBuffer buffer) {
        return index < 0
                ? new MapResult.RangeChanged(-1 - index)
                : new MapResult.Unmet(index, buffer.hasRemaining() ? getStored(buffer) : null);
    }

    private static MapResult decodeResult(final ByteBuffer buffer) {
        return switch (buffer.get()) {
            case WRITTEN -> getWritten(buffer);
            case UNMET -> getUnmet(buffer.getInt(), buffer);
            case FULL -> new MapResult.Full(buffer.getLong());
            case TICKED -> new MapResult.Ticked(buffer.get() != 0);
            case STALE -> new MapResult.Stale(getVersion(buffer));
            default -> throw new UnreadableMessageException("the type of a result of a map must be 1..5", null);
        };
    }

    /** Encodes and decodes entry by entry. */
    private record States(UnaryOperator<MapState> finish) implements StreamingCodec<MapState> {

        /** Without the header and the fences. */
        @Override
        public long estimatedBytes(final MapState state) {
            return lengthOfEntries(state) + state.outbox().bytes();
        }

        private static long lengthOfEntries(final MapState state) {
            return state.contentBytes() + (long) state.entries().size() * (Integer.BYTES + STORED_BYTES);
        }

        @Override
        public long heapBytes(final MapState state) {
            return state.bytes();
        }

        @Override
        public ByteSource write(final MapState state) {
            final Iterator<Map.Entry<Bytes, Stored>> entries =
                    state.entries().entrySet().iterator();
            final ByteSource rest = ByteSource.of(headerOf(state))
                    .followedBy(ByteSource.of(Math.toIntExact(lengthOfEntries(state)), () -> bytesOf(entries.next())));
            return state.outbox().isEmpty()
                    ? rest
                    : ByteSource.of(new byte[] {FORMAT_WITH_OUTBOX})
                            .followedBy(TransactionCodecs.write(state.outbox()))
                            .followedBy(rest);
        }

        /** In the lowest format that can say all that the state has. */
        private static byte[] headerOf(final MapState state) {
            final List<Fence> fences = state.fences().tokens().entrySet().stream()
                    .map(each -> new Fence(each.getKey(), each.getValue()))
                    .toList();
            if (state.fences().equals(Fences.NONE)) {
                return allocate(Long.BYTES).putLong(state.tick()).array();
            }
            final byte[] sweeps = bytesOf(state.fences().sweeps());
            final ByteBuffer buffer = ByteBuffer.allocate(1
                    + Long.BYTES
                    + Integer.BYTES
                    + sweeps.length
                    + fences.stream().mapToInt(MapCodecs::lengthOf).sum());
            buffer.put(sweeps.length == 0 ? FORMAT_WITH_FENCES : FORMAT_WITH_SWEEPS)
                    .putLong(state.tick())
                    .putInt(fences.size());
            fences.forEach(fence -> putFence(buffer, fence));
            return buffer.put(sweeps).array();
        }

        private static byte[] bytesOf(final Sweeps sweeps) {
            if (sweeps.equals(Sweeps.NONE)) {
                return new byte[0];
            }
            final int nameBytes = Stream.concat(sweeps.recent().stream(), sweeps.older().stream())
                    .mapToInt(name -> Integer.BYTES + name.length())
                    .sum();
            final ByteBuffer buffer = ByteBuffer.allocate(Long.BYTES + 2 * Integer.BYTES + nameBytes + VERSION_BYTES)
                    .putLong(sweeps.count());
            for (final Set<Bytes> names : List.of(sweeps.recent(), sweeps.older())) {
                buffer.putInt(names.size());
                names.forEach(name -> putBytes(buffer, name));
            }
            putVersion(buffer, sweeps.highest());

            return buffer.array();
        }

        private static Sweeps readSweeps(final ByteSource bytes, final Fences fences) {
            final long count = ByteBuffer.wrap(bytes.take(Long.BYTES)).getLong();
            final TreePSet<Bytes> recent = readNames(bytes, fences);
            final TreePSet<Bytes> older = readNames(bytes, fences);
            final Place highest = getVersion(ByteBuffer.wrap(bytes.take(VERSION_BYTES)));

            if (!Collections.disjoint(recent, older)) {
                throw new IllegalArgumentException("a fence is both recent and older");
            }
            return new Sweeps(count, recent, older, highest);
        }

        private static TreePSet<Bytes> readNames(final ByteSource bytes, final Fences fences) {
            TreePSet<Bytes> names = TreePSet.empty();
            for (int left = bytes.takeInt(); left > 0; left--) {
                names = names.plus(Bytes.of(bytes.take(bytes.takeInt())));
            }
            if (!fences.tokens().keySet().containsAll(names)) {
                throw new IllegalArgumentException("it would sweep a fence that it does not have");
            }
            return names;
        }

        private static Fences readFences(final ByteSource bytes) {
            Fences fences = Fences.NONE;
            for (int left = bytes.takeInt(); left > 0; left--) {
                final Fence fence = new Fence(
                        Bytes.of(bytes.take(bytes.takeInt())), getVersion(ByteBuffer.wrap(bytes.take(VERSION_BYTES))));
                if (fences.tokens().containsKey(fence.name())) {
                    throw new IllegalArgumentException("it has a fence twice");
                }
                fences = fence.isRemoval() ? fences : fences.with(fence);
            }
            return fences;
        }

        private static byte[] bytesOf(final Map.Entry<Bytes, Stored> entry) {
            final ByteBuffer buffer = ByteBuffer.allocate(Math.toIntExact(
                    lengthOf(entry.getValue()) + Integer.BYTES + entry.getKey().length()));
            putBytes(buffer, entry.getKey());
            putStored(buffer, entry.getValue());
            return buffer.array();
        }

        @Override
        public MapState read(final ByteSource bytes) {
            final int length = bytes.remainingBytes();
            try {
                final byte first = bytes.take(1)[0];
                final Outbox outbox = first == FORMAT_WITH_OUTBOX ? TransactionCodecs.readOutbox(bytes) : Outbox.EMPTY;
                final byte format = first == FORMAT_WITH_OUTBOX ? bytes.take(1)[0] : first;
                if (format < FORMAT || format > FORMAT_WITH_SWEEPS) {
                    throw new UnreadableMessageException("its format is " + format + ", must be 1..4", null);
                }
                final long tick = ByteBuffer.wrap(bytes.take(Long.BYTES)).getLong();
                final Fences listed = format == FORMAT ? Fences.NONE : readFences(bytes);
                final Fences fences = format == FORMAT_WITH_SWEEPS ? listed.with(readSweeps(bytes, listed)) : listed;
                final TreeMap<Bytes, Stored> entries = new TreeMap<>();
                while (bytes.remainingBytes() > 0) {
                    final Bytes key = Bytes.of(bytes.take(bytes.takeInt()));
                    final Bytes value = Bytes.of(bytes.take(bytes.takeInt()));
                    entries.put(key, getStored(value, ByteBuffer.wrap(bytes.take(STORED_BYTES - Integer.BYTES))));
                }
                return finish.apply(MapState.of(entries, tick).with(fences).with(outbox));
            } catch (final BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
                throw new UnreadableMessageException("these " + length + " bytes are not of a map", e);
            }
        }
    }

    private static void checkFormat(final byte format) {
        if (format != FORMAT) {
            throw new UnreadableMessageException("its format is " + format + ", must be 1", null);
        }
    }

    private static long lengthOf(final Stored stored) {
        return (long) STORED_BYTES + stored.value().length();
    }

    private static void putStored(final ByteBuffer buffer, final Stored stored) {
        final GroupMember owner = stored.owner();
        putBytes(buffer, stored.value());
        putVersion(buffer, stored.version());
        buffer.putLong(stored.endsAtTick())
                .put((byte) (owner == null ? 0 : 1))
                .putInt(owner == null ? 0 : owner.node().value())
                .putInt(owner == null ? 0 : owner.number());
    }

    private static Stored getStored(final ByteBuffer buffer) {
        return getStored(getBytes(buffer), buffer);
    }

    private static Stored getStored(final Bytes value, final ByteBuffer buffer) {
        final Place version = getVersion(buffer);
        final long endsAtTick = buffer.getLong();
        final boolean isOwned = buffer.get() != 0;
        final int node = buffer.getInt();
        final int number = buffer.getInt();
        return new Stored(value, version, endsAtTick, isOwned ? new GroupMember(new NodeId(node), number) : null);
    }

    static void putVersion(final ByteBuffer buffer, final Place version) {
        buffer.putLong(version.life()).putLong(version.index());
    }

    static Place getVersion(final ByteBuffer buffer) {
        return new Place(buffer.getLong(), buffer.getLong());
    }

    static void putBytes(final ByteBuffer buffer, final Bytes bytes) {
        buffer.putInt(bytes.length()).put(bytes.content());
    }

    static Bytes getBytes(final ByteBuffer buffer) {
        final int length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] content = new byte[length];
        buffer.get(content);
        return Bytes.of(content);
    }
}
