/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.PayloadCodec;
import io.totemic.UnreadableMessageException;
import io.totemic.lock.Candidate;
import io.totemic.lock.core.SingleLockCodec;
import io.totemic.lock.core.TableState;
import io.totemic.lock.core.TableState.Outcome;
import io.totemic.lock.engine.LockTableMachine.Change;
import io.totemic.lock.engine.LockTableMachine.Kind;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.replicated.engine.GrantingMachine;
import io.totemic.replicated.engine.InspectableMachine;
import io.totemic.spi.Content;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.SortedSet;

/**
 * The table of a singleton: one exclusive lock, in the short messages that singletons have always exchanged. These have
 * no room for lost holders, so the state forgets them at once, and each node waits out the takeover delay by itself.
 */
final class SingleLockMachine implements GrantingMachine, InspectableMachine<TableState, Change, Outcome> {

    private static final byte TAKE = 1;
    private static final byte RELEASE = 2;

    static final PayloadCodec<Change> CHANGES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final Change change) {
            final byte kind = switch (change.kind()) {
                case TAKE -> TAKE;
                case RELEASE -> RELEASE;
                default -> throw new IllegalArgumentException("the lock of a singleton has no " + change);
            };
            return ByteBuffer.allocate(1 + Long.BYTES)
                    .put(kind)
                    .putLong(change.requestNumber())
                    .array();
        }

        @Override
        public Change decode(final byte[] payload) {
            if (payload.length != 1 + Long.BYTES) {
                throw new UnreadableMessageException("a change of a lock has " + payload.length + " bytes", null);
            }
            final ByteBuffer buffer = ByteBuffer.wrap(payload);
            final Kind kind = buffer.get() == TAKE ? Kind.TAKE : Kind.RELEASE;
            return new Change(kind, buffer.getLong(), Candidate.KEY, Place.NONE);
        }
    };

    static final PayloadCodec<TableState> STATES = new PayloadCodec<>() {
        @Override
        public byte[] encode(final TableState state) {
            return SingleLockCodec.encode(state, Candidate.KEY);
        }

        @Override
        public TableState decode(final byte[] payload) {
            try {
                return SingleLockCodec.decode(payload, Candidate.KEY);
            } catch (final BufferUnderflowException | IllegalArgumentException e) {
                throw new UnreadableMessageException("these bytes are no state of a lock", e);
            }
        }
    };

    private final LockTableMachine table = new LockTableMachine();

    @Override
    public TableState initialState() {
        return TableState.EMPTY;
    }

    @Override
    public Applied<TableState, Outcome> apply(
            final TableState state, final Change change, final GroupMember sender, final Place place) {
        return table.apply(state, change, sender, place);
    }

    @Override
    public TableState retain(final TableState state, final SortedSet<GroupMember> stayed, final Place place) {
        return table.retain(state, stayed, place).settle(place, place);
    }

    @Override
    public Content contentOf(final TableState state) {
        return table.contentOf(state);
    }
}
