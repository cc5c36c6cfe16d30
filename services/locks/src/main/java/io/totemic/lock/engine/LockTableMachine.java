/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.lock.core.Owner;
import io.totemic.lock.core.TableCodec;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Changed;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.memory.Footprint;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SteadyClock;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.GrantingMachine;
import io.totemic.replicated.engine.HostingMachine;
import io.totemic.replicated.engine.core.Demanding;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The replicated state machine of a lock table, with its codecs. */
final class LockTableMachine implements GrantingMachine, HostingMachine<TableState, LockTableMachine.Change, Outcome> {

    private static final Footprint.WhenFull WHEN_FULL =
            new Footprint.WhenFull(false, true, "new requests are refused: release locks, or use more tables");

    /** What a replica can request. */
    enum Kind {
        /** Acquire the lock to share it. */
        SHARE(1),
        /** The same, only if that is possible at once. */
        SHARE_IF_FREE(2),
        /** Acquire the lock alone. */
        TAKE(3),
        /** The same, only if that is possible at once. */
        TAKE_IF_FREE(4),
        /** Release the lock. */
        RELEASE(5),
        /** All holders that were lost up to a place have stopped. */
        SETTLE(6),
        /** Share the lock that is held alone. */
        DOWNGRADE(7),
        /** Show a value while the lock is held. */
        PUBLISH(8),
        /** Ask the nodes of the holders whether one of these has yet to unlock. */
        DOUBT(9),
        /** A holder had yet to unlock when its node had seen a place. */
        VOUCH(10);

        private final int code;

        Kind(final int code) {
            this.code = code;
        }

        /** Whether nodes that have no request for the lock wait for this too. */
        boolean isNewsForAll() {
            return this == SETTLE || this == PUBLISH;
        }

        private static Kind of(final int code) {
            for (final Kind kind : values()) {
                if (kind.code == code) {
                    return kind;
                }
            }
            throw new UnreadableMessageException("a change of a lock table has kind " + code, null);
        }
    }

    /**
     * A change of the table.
     *
     * @param requestNumber of the owner on the sending replica; 0 for {@link Kind#SETTLE}
     * @param key of the lock; empty for {@link Kind#SETTLE}
     * @param until for {@link Kind#SETTLE} and {@link Kind#VOUCH}; for a downgrade or a value, the token of the holder
     * @param value empty except for {@link Kind#PUBLISH}, in which it precedes the key, after its length as an i32
     */
    record Change(Kind kind, long requestNumber, String key, Place until, String value) implements Demanding {

        @Override
        @MixedWith(Level.V0_6)
        public boolean isReadableAt(final Level level) {
            return (kind != Kind.DOUBT && kind != Kind.VOUCH) || level.vouchesForLocks();
        }

        Change(final Kind kind, final long requestNumber, final String key, final Place until) {
            this(kind, requestNumber, key, until, "");
        }
    }

    static final PayloadCodec<Change> CHANGES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Change change) {
            final byte[] key = change.key.getBytes(StandardCharsets.UTF_8);
            final byte[] value = change.value.getBytes(StandardCharsets.UTF_8);
            final int valueBytes = change.kind == Kind.PUBLISH ? Integer.BYTES + value.length : 0;
            final ByteBuffer buffer = ByteBuffer.allocate(1 + 3 * Long.BYTES + valueBytes + key.length)
                    .put((byte) change.kind.code)
                    .putLong(change.requestNumber)
                    .putLong(change.until.life())
                    .putLong(change.until.index());
            return (valueBytes == 0 ? buffer : buffer.putInt(value.length).put(value))
                    .put(key)
                    .array();
        }

        @Override
        public Change decode(final byte[] payload) {
            final ByteBuffer buffer = ByteBuffer.wrap(payload);
            if (payload.length < 1 + 3 * Long.BYTES) {
                throw new UnreadableMessageException("these bytes are no change of a lock table", null);
            }
            final Kind kind = Kind.of(buffer.get());
            final long requestNumber = buffer.getLong();
            final Place until = new Place(buffer.getLong(), buffer.getLong());
            final String value = kind == Kind.PUBLISH ? takeValue(buffer) : "";
            return new Change(
                    kind, requestNumber, StandardCharsets.UTF_8.decode(buffer).toString(), until, value);
        }

        private String takeValue(final ByteBuffer buffer) {
            final int length = buffer.remaining() < Integer.BYTES ? -1 : buffer.getInt();
            if (length < 0 || length > buffer.remaining()) {
                throw new UnreadableMessageException("a published value has " + length + " bytes", null);
            }
            final byte[] value = new byte[length];
            buffer.get(value);
            return new String(value, StandardCharsets.UTF_8);
        }
    };

    static final PayloadCodec<TableState> STATES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final TableState state) {
            return TableCodec.encode(state);
        }

        @Override
        public TableState decode(final byte[] payload) {
            try {
                return TableCodec.decode(payload);
            } catch (final BufferUnderflowException | IllegalArgumentException e) {
                throw new UnreadableMessageException("these bytes are no state of a lock table", e);
            }
        }
    };

    private final GrantTimes times = new GrantTimes(new SteadyClock(System::currentTimeMillis, System::nanoTime));

    @Override
    public TableState initialState() {
        return TableState.EMPTY;
    }

    @Override
    public Applied<TableState, Outcome> apply(
            final TableState state, final Change change, final GroupMember sender, final Place place) {
        note(state, place);
        final Owner owner = new Owner(sender, change.requestNumber);

        final Changed changed = switch (change.kind) {
            case SHARE -> state.acquire(change.key, owner, true, true, place);
            case SHARE_IF_FREE -> state.acquire(change.key, owner, true, false, place);
            case TAKE -> state.acquire(change.key, owner, false, true, place);
            case TAKE_IF_FREE -> state.acquire(change.key, owner, false, false, place);
            case RELEASE -> state.release(change.key, owner, place);
            case DOWNGRADE -> state.downgrade(change.key, owner, change.until, place);
            case PUBLISH -> state.publish(change.key, owner, change.until, change.value, place);
            case DOUBT -> state.doubt(change.key, owner, place);
            case VOUCH -> state.vouch(change.key, owner, change.until, place);
            case SETTLE -> new Changed(state.settle(change.until, place), Outcome.GONE);
        };
        return new Applied<>(changed.state(), changed.outcome());
    }

    @Override
    public TableState retain(final TableState state, final SortedSet<GroupMember> stayed, final Place place) {
        note(state, place);
        return state.retain(stayed, place);
    }

    @Override
    public TableState release(
            final TableState state, final GroupMember guest, final boolean isPlanned, final Place place) {
        note(state, place);
        return state.without(guest, place);
    }

    private void note(final TableState state, final Place place) {
        times.onApplied(place, () -> state.keysFrom("").map(state::token));
    }

    @Override
    public Content contentOf(final TableState state) {
        return contentOf(state, owner -> Optional.empty());
    }

    @Override
    public Content contentOf(final TableState state, final Function<GroupMember, Optional<GuestView>> guests) {
        return new LockQueues(
                state, state.size(), from -> state.keysFrom(from).map(key -> describe(state, key, guests)));
    }

    @Override
    public boolean countsGrants() {
        return true;
    }

    @Override
    public Footprint footprintOf(final TableState state) {
        return new Footprint(WHEN_FULL, state.heapBytes(), state.bytes(), TableState.BYTES_MAX, state.size());
    }

    private LockQueues.QueuedLock describe(
            final TableState state, final String key, final Function<GroupMember, Optional<GuestView>> guests) {
        final Place token = state.token(key);
        final List<GroupMember> owners = state.owners(key);
        final List<Optional<GuestView>> clients = owners.stream().map(guests).toList();
        final List<NodeId> nodes = IntStream.range(0, owners.size())
                .mapToObj(i ->
                        clients.get(i).map(GuestView::host).orElse(owners.get(i).node()))
                .toList();
        final int holders = state.holders(key).size();
        return new LockQueues.QueuedLock(
                key,
                state.isShared(key),
                token.toSortableString(),
                nodes.subList(0, holders),
                nodes.subList(holders, nodes.size()),
                clients,
                state.value(key),
                state.holders(key).isEmpty() ? Optional.empty() : times.of(token));
    }
}
