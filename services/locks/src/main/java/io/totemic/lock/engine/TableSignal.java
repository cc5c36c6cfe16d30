/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.calls.PendingCalls;
import io.totemic.lock.Leader;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.State;
import io.totemic.lock.core.TableState;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.ActorIdentity;
import org.apache.pekko.actor.typed.ActorRef;

/** The messages that the actor of a lock table receives from its own parts and from its node. */
sealed interface TableSignal extends LockTable.Internal {

    /** Who makes a request. */
    enum Origin {
        APPLICATION,
        /** The request ends with its patience, even if the table is starting. */
        PEKKO_LEASE,
        /** A process that can outlive this node. */
        CLIENT
    }

    record Call(Caller caller, Mode mode, Duration patience, Origin origin) implements TableSignal {}

    /**
     * The request of a guest.
     *
     * @param id by which its client knows it on every node
     * @param wasHeld whether an earlier host has granted it
     */
    record OfGuest(Call call, Visit visit, long id, boolean wasHeld) implements TableSignal {}

    /** All requests that the client has brought from another node have been made. */
    record Listed(Visit visit) implements TableSignal {}

    record Publish(Caller caller, String value) implements TableSignal {}

    record CallLeader(Consumer<Supplier<Optional<Leader>>> client) implements TableSignal {}

    record Withdraw(Caller caller) implements TableSignal {}

    record CallState(String key, Consumer<State> client) implements TableSignal {}

    record Attach(PendingCalls calls) implements TableSignal {}

    record Watch(Consumer<TableCalls.Snapshot> watcher) implements TableSignal {}

    record Leaving() implements TableSignal {}

    record Close(PendingCalls calls) implements TableSignal {}

    record CloseDue() implements TableSignal {}

    record Receipt(ActorIdentity receipt) implements TableSignal {}

    record OwnerEnded(ActorRef<Event> owner) implements TableSignal {}

    record ForReplica(LockReplica.Signal<TableState, TableState.Outcome> signal) implements TableSignal {}

    record Compare() implements TableSignal {}

    /** It is time to look for threads that have ended with their locks. */
    record LookAtThreads() implements TableSignal {}

    record Timeout(long requestNumber, Duration restForAnswer) implements TableSignal {}

    record AnswerDue(long requestNumber) implements TableSignal {}

    record Downgrade(Caller caller) implements TableSignal {}

    record PatienceOver(long requestNumber) implements TableSignal {}

    record Answered(long requestNumber, TableState.Outcome outcome) implements TableSignal {}

    /** No replica of the table has left its group. */
    record NobodyHasLeft() implements TableSignal {}
}
