/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import java.time.Duration;
import java.util.SplittableRandom;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Acquires one lock after another, with some patience, and releases it after a while or when others want it. */
final class LockClient extends AbstractBehavior<Object> {

    private static final int REST_MAX_MS = 200;
    private static final int HOLD_MAX_MS = 400;
    private static final int LONG_HOLD_MAX_MS = 6_000;
    private static final int PATIENCE_MAX_MS = 3_000;

    private record Next() {}

    private record Enough(String key) {}

    private final LockHistory.Client self;
    private final ActorRef<LockTable.Command> table;
    private final LockHistory history;
    private final TimerScheduler<Object> timers;
    private final SplittableRandom random;
    private final ActorRef<Event> owner;
    private Mode mode = Mode.SHARED;
    private boolean isReleased;

    static Behavior<Object> create(
            final LockHistory.Client self, final ActorRef<LockTable.Command> table, final LockHistory history) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new LockClient(context, self, table, history, timers)));
    }

    private LockClient(
            final ActorContext<Object> context,
            final LockHistory.Client self,
            final ActorRef<LockTable.Command> table,
            final LockHistory history,
            final TimerScheduler<Object> timers) {
        super(context);
        this.self = self;
        this.table = table;
        this.history = history;
        this.timers = timers;
        random = history.random();
        owner = context.messageAdapter(Event.class, event -> event);
        rest();
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder()
                .onMessage(Next.class, m -> onNext())
                .onMessage(Enough.class, m -> release(m.key))
                .onMessage(LockTable.Granted.class, m -> {
                    if (!isReleased) {
                        history.granted(self, m.key(), mode, m.token());
                        hold(m.key());
                    }
                    return this;
                })
                .onMessage(LockTable.Suspended.class, m -> {
                    history.ended(self, m.key());
                    timers.cancel(Enough.class);
                    return this;
                })
                .onMessage(LockTable.Wanted.class, m -> random.nextInt(4) == 0 ? release(m.key()) : this)
                .onMessage(LockTable.NotGranted.class, m -> end("refusals: " + m.reason()))
                .onMessage(LockTable.Released.class, m -> end("releases"))
                .onMessage(LockTable.Lost.class, m -> {
                    history.lost(self, m.key());
                    timers.cancel(Enough.class);
                    return end("losses");
                })
                .build();
    }

    private void rest() {
        timers.startSingleTimer(Next.class, new Next(), Duration.ofMillis(1 + random.nextInt(REST_MAX_MS)));
    }

    private Behavior<Object> onNext() {
        if (!history.isClosed()) {
            mode = random.nextBoolean() ? Mode.SHARED : Mode.EXCLUSIVE;
            final Duration patience = switch (random.nextInt(4)) {
                case 0 -> null;
                case 1 -> Duration.ZERO;
                default -> Duration.ofMillis(1 + random.nextInt(PATIENCE_MAX_MS));
            };
            isReleased = false;
            final String key = LockHistory.name(random.nextInt(LockHistory.KEYS));
            history.requested(self, key, mode);
            table.tell(new LockTable.Acquire(key, mode, patience, owner));
            if (patience == null && random.nextInt(10) == 0) {
                // Withdraws its request, wherever that is.
                timers.startSingleTimer(Enough.class, new Enough(key), Duration.ofMillis(random.nextInt(4)));
            }
        }
        return this;
    }

    private void hold(final String key) {
        final int atMostMs = history.isHeldLong() ? LONG_HOLD_MAX_MS : HOLD_MAX_MS;
        timers.startSingleTimer(Enough.class, new Enough(key), Duration.ofMillis(random.nextInt(atMostMs)));
    }

    private Behavior<Object> release(final String key) {
        if (history.mustHoldOn(self, key)) {
            hold(key);
            return this;
        }
        history.ended(self, key);
        timers.cancel(Enough.class);
        isReleased = true;
        table.tell(new LockTable.Release(key, owner));
        return this;
    }

    private Behavior<Object> end(final String what) {
        history.answered(self, what);
        rest();
        return this;
    }
}
