/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.calls.PendingCalls;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.State;
import io.totemic.lock.core.TableState;
import java.time.Duration;
import java.util.function.Consumer;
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

    record Timeout(long requestNumber, Duration restForAnswer) implements TableSignal {}

    record AnswerDue(long requestNumber) implements TableSignal {}

    record Downgrade(Caller caller) implements TableSignal {}

    record PatienceOver(long requestNumber) implements TableSignal {}

    record Answered(long requestNumber, TableState.Outcome outcome) implements TableSignal {}
}
