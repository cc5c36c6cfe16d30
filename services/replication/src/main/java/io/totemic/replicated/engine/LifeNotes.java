/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.engine.ReplicaSignal.LifeStored;
import io.totemic.replicated.engine.ReplicaSignal.WriteLifeAgain;
import io.totemic.storage.LifeStore;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Writes the life of one replica: one write at a time, and again after a failure. Called only by its actor. */
final class LifeNotes<S, C, R> {
    private final ActorRef<Command<S, C, R>> self;
    private final TimerScheduler<Command<S, C, R>> timers;
    private final LifeStore store;
    private final String group;
    private final Ticks.Work work;
    private LifeStore.Life latest;
    private boolean isBehind;

    LifeNotes(
            final ActorRef<Command<S, C, R>> self,
            final TimerScheduler<Command<S, C, R>> timers,
            final LifeStore store,
            final String group,
            final Ticks.Work work) {
        this.self = self;
        this.timers = timers;
        this.store = store;
        this.group = group;
        this.work = work;
    }

    void note(final LifeStore.Life life) {
        latest = life;
        write();
    }

    /** Writes the latest life, at once or after the write that is under way. */
    void write() {
        isBehind = work.isUnderWay();
        if (!isBehind) {
            work.begin();
            final long number = latest.number();
            store.store(group, latest, () -> self.tell(new LifeStored<>(number)));
        }
    }

    void onWritten() {
        if (!work.isUnderWay()) {
            // Begun before a supervisor restarted the actor.
            return;
        }
        work.end(store.isFailing());
        if (isBehind) {
            write();
        } else if (store.isFailing()) {
            timers.startSingleTimer(new WriteLifeAgain<>(), StateLog.WRITTEN_AGAIN_AFTER);
        }
    }

    /** The replica ends. A life that still waits is left to the store. */
    void close() {
        if (isBehind) {
            isBehind = false;
            store.store(group, latest, () -> {});
        }
    }
}
