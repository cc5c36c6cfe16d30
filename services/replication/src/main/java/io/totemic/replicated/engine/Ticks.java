/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Effects;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.engine.ReplicaSignal.TickDue;
import io.totemic.replicated.engine.core.Deadlines;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.ReplicaMessage;
import io.totemic.spi.NodeServices;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * The clock of a replica's {@link Deadlines}. It runs only while the replica waits for another node, or for work on
 * another thread of its own node, and it tells which of that work has failed or takes too long.
 */
final class Ticks<S, C, R> {
    /** A large snapshot takes a healthy node seconds to encode or to write. */
    private static final int TICKS_FOR_WORK = 5 * Deadlines.TICKS_PER_LIMIT;

    /** Tasks of one kind, of which one is under way at a time. */
    static final class Work {
        private boolean isUnderWay;
        private boolean hasFailed;
        private int ticks;

        void begin() {
            isUnderWay = true;
            ticks = 0;
        }

        void end(final boolean isFailure) {
            isUnderWay = false;
            hasFailed = isFailure;
        }

        boolean isUnderWay() {
            return isUnderWay;
        }

        private boolean isInTroubleAfterTick() {
            ticks = Math.min(ticks + 1, TICKS_FOR_WORK);
            return hasFailed || (isUnderWay && ticks == TICKS_FOR_WORK);
        }
    }

    final Work file = new Work();
    final Work life = new Work();
    final Work encoding = new Work();

    private final TimerScheduler<Command<S, C, R>> timers;
    private final NodeServices services;
    private final Replica core;
    private ReplicaMessage.Troubles troubles = ReplicaMessage.Troubles.NONE;
    private boolean isRunning;

    Ticks(final TimerScheduler<Command<S, C, R>> timers, final NodeServices services, final Replica core) {
        this.timers = timers;
        this.services = services;
        this.core = core;
    }

    /** Called after each message. */
    void keepRunning() {
        if (!isRunning && (core.isWaiting() || isWorkOpen() || !troubles.equals(ReplicaMessage.Troubles.NONE))) {
            isRunning = true;
            timers.startSingleTimer(new TickDue<>(), services.replicaTick(Deadlines.TICKS_PER_LIMIT));
        }
    }

    private boolean isWorkOpen() {
        return file.isUnderWay || file.hasFailed || life.isUnderWay || life.hasFailed || encoding.isUnderWay;
    }

    void onDue(final long nowNs, final Effects<ReplicaEffect> out) {
        isRunning = false;
        final boolean cannotStoreFile = file.isInTroubleAfterTick();
        final boolean cannotStoreLife = life.isInTroubleAfterTick();
        troubles = new ReplicaMessage.Troubles(cannotStoreFile || cannotStoreLife, encoding.isInTroubleAfterTick());
        core.onTick(nowNs, services.replicaDeadline().toNanos(), troubles, out);
    }
}
