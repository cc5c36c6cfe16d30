/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.lock.core.LockEffect.Request;
import io.totemic.lock.core.LockState;
import io.totemic.lock.core.Owner;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SteadyClock;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.GrantingMachine;
import io.totemic.replicated.engine.InspectableMachine;
import io.totemic.spi.Content;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Stream;

/** The replicated state machine of a lock, with its codecs. */
final class LockMachine implements GrantingMachine, InspectableMachine<LockState, LockMachine.Change, Boolean> {

    /** An actor on the sending replica acquires or releases the lock. */
    record Change(Request request, long requestNumber) {

        /** No request has the number 0, so its release changes nothing. Every release of Totemic understands that. */
        static Change of(final Request request, final long requestNumber) {
            return request == Request.ADVANCE ? new Change(Request.RELEASE, 0) : new Change(request, requestNumber);
        }
    }

    static final PayloadCodec<Change> CHANGES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Change change) {
            return ByteBuffer.allocate(1 + Long.BYTES)
                    .put((byte) (change.request == Request.ACQUIRE ? 1 : 2))
                    .putLong(change.requestNumber)
                    .array();
        }

        @Override
        public Change decode(final byte[] payload) {
            final ByteBuffer buffer = ByteBuffer.wrap(payload);
            if (buffer.remaining() != 1 + Long.BYTES) {
                throw new UnreadableMessageException("a change of a lock has " + payload.length + " bytes", null);
            }
            return new Change(buffer.get() == 1 ? Request.ACQUIRE : Request.RELEASE, buffer.getLong());
        }
    };

    static final PayloadCodec<LockState> STATES = new PayloadCodec<>() {
        private static final int OWNER_BYTES = 2 * Integer.BYTES + Long.BYTES;

        @Override
        public byte[] encode(final LockState state) {
            final ByteBuffer buffer = ByteBuffer.allocate(
                            2 * Long.BYTES + state.queue().size() * OWNER_BYTES)
                    .putLong(state.token().life())
                    .putLong(state.token().index());
            state.queue().forEach(owner -> buffer.putInt(owner.replica().node().value())
                    .putInt(owner.replica().number())
                    .putLong(owner.requestNumber()));
            return buffer.array();
        }

        @Override
        public LockState decode(final byte[] payload) {
            try {
                final ByteBuffer buffer = ByteBuffer.wrap(payload);
                final Place token = new Place(buffer.getLong(), buffer.getLong());
                final List<Owner> queue = new ArrayList<>();
                while (buffer.hasRemaining()) {
                    final GroupMember replica = new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
                    queue.add(new Owner(replica, buffer.getLong()));
                }
                return new LockState(queue, token);
            } catch (final BufferUnderflowException | IllegalArgumentException e) {
                throw new UnreadableMessageException("these bytes are no state of a lock", e);
            }
        }
    };

    private final GrantTimes times = new GrantTimes(new SteadyClock(System::currentTimeMillis, System::nanoTime));

    @Override
    public LockState initialState() {
        return LockState.FREE;
    }

    @Override
    public Applied<LockState, Boolean> apply(
            final LockState state, final Change change, final GroupMember sender, final Place place) {
        times.onApplied(place, () -> Stream.of(state.token()));
        final Owner owner = new Owner(sender, change.requestNumber);
        final LockState next =
                change.request == Request.ACQUIRE ? state.acquire(owner, place) : state.release(owner, place);
        return new Applied<>(next, next.isHeldBy(owner));
    }

    @Override
    public LockState retain(final LockState state, final SortedSet<GroupMember> stayed, final Place place) {
        times.onApplied(place, () -> Stream.of(state.token()));
        return state.retain(stayed, place);
    }

    @Override
    public Content contentOf(final LockState state) {
        final List<NodeId> nodes =
                state.queue().stream().map(owner -> owner.replica().node()).toList();
        final int holders = Math.min(1, nodes.size());
        final LockQueues.QueuedLock lock = new LockQueues.QueuedLock(
                "",
                false,
                state.token().toSortableString(),
                nodes.subList(0, holders),
                nodes.subList(holders, nodes.size()),
                times.of(state.token()));
        return new LockQueues(state, holders, from -> holders > 0 && from.isEmpty() ? Stream.of(lock) : Stream.empty());
    }
}
