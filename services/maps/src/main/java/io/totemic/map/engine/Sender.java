/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map.engine;

import io.totemic.map.EncodedWrites;
import io.totemic.map.Refusals;
import io.totemic.map.ReplicatedMap.NotDone;
import io.totemic.map.core.Hints;
import io.totemic.map.core.MapCommand;
import io.totemic.map.core.MapState;
import io.totemic.map.data.Change;
import io.totemic.map.data.MapContent;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Reach;
import io.totemic.replicated.Role;
import io.totemic.replicated.engine.ReplicaClient;
import io.totemic.replicated.engine.Request;
import io.totemic.spi.FencingTokens;
import io.totemic.spi.GuestCall;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns the writes of this node into requests to its replica. Part of the actor. */
record Sender(
        ReplicaClient<MapState, MapCommand, MapResult> replica,
        Supplier<Role> role,
        Supplier<MapContent> state,
        MapLimit limit,
        FencingTokens tokens,
        RememberedEntries<?, ?> remembered,
        SessionEntries sessions,
        boolean hasSpellings) {

    /** A write that the replica has taken. Running this ends its patience. */
    record Sent(ReplicaClient<?, ?, ?> replica, long number) implements Runnable {
        boolean mayBeMade() {
            return replica.mayBeExecuted(number);
        }

        @Override
        public void run() {
            replica.expire(number);
        }
    }

    /** Joins the line at these keys, in place of an earlier claim with this ticket. */
    void claim(final Reach reach, final long ticket, final int lengthMs, final Consumer<WriteOutcome> client) {
        send(EncodedWrites.naming(reach.keys()), new Hints.Turn(ticket, lengthMs, reach.spans()), true, client);
    }

    /** Leaves the line, if the conditions of this write hold. */
    void endTurn(final long ticket, final EncodedWrites conditions) {
        send(conditions, Hints.Turn.end(ticket), true, outcome -> {});
    }

    void endTurn(final long ticket) {
        endTurn(ticket, EncodedWrites.NONE);
    }

    /**
     * Has a write made.
     *
     * @param turn null if the write neither claims nor ends one
     * @param isAdmitted see {@link Request#isAdmitted}
     */
    Sent send(
            final EncodedWrites writes,
            final Hints.Turn turn,
            final boolean isAdmitted,
            final Consumer<WriteOutcome> client) {
        return send(writes, turn, isAdmitted, Optional.empty(), client);
    }

    /** The same, for a guest if there is one. The replicas themselves know which entries a guest owns. */
    Sent send(
            final EncodedWrites writes,
            final Hints.Turn turn,
            final boolean isAdmitted,
            final Optional<GuestCall> guest,
            final Consumer<WriteOutcome> client) {
        final boolean isTimed = Change.isAnyTimed(writes.changes());
        final int spareTicks = isTimed ? replica.ticks().beforeTimedWrite() : 0;
        final Runnable onAnswered = isTimed ? replica.ticks().measure() : () -> {};
        final Consumer<WriteOutcome> onOutcome = guest.isPresent() ? outcome -> {} : sessions.onSent(writes);
        final KeyTypeGuard keyTypes = new KeyTypeGuard(writes);
        final long number = replica.add(new OpenWrite(
                writes,
                new Hints(writes.wantsFormer(), hasSpellings && writes.session() == 0, spareTicks, turn),
                limit::forWriteTo,
                tokens,
                isAdmitted,
                guest,
                keyTypes,
                answer -> {
                    onAnswered.run();
                    final WriteOutcome outcome = WriteOutcome.of(answer, role.get(), limit);
                    remembered.onResult(outcome.result());
                    onOutcome.accept(outcome);
                    keyTypes.settle(outcome, state.get(), (undo, then) -> send(undo, null, true, then), client);
                }));
        return new Sent(replica, number);
    }

    /** Why nothing is written now. */
    NotDone<?, ?> obstacle() {
        return Refusals.of(replica.obstacle(), role.get());
    }
}
