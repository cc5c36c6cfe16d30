/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.calls.PendingCalls;
import io.totemic.calls.ServiceEnd;
import io.totemic.replicated.Repeater;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** The calls of {@link ReplicatedMap#destroy} on one node. Asks the replica until the map has ended, or time is up. */
final class Destruction<K, V> {
    private static final Duration ASKED_AGAIN_AFTER = Duration.ofMillis(250);

    private static final String UNCONFIRMED = "not all nodes have confirmed in time that they have erased it";

    private final TimerScheduler<ReplicatedMap.Command<K, V>> timers;
    private final Repeater<?, ?, ?, ?> replica;
    private final Duration patience;
    private final List<PendingCalls.Call<Done>> calls = new ArrayList<>();
    private Duration left;
    private int asked;

    // Written by the replica.
    private final AtomicInteger refused = new AtomicInteger();
    private volatile String refusal = "";

    Destruction(
            final TimerScheduler<ReplicatedMap.Command<K, V>> timers,
            final Repeater<?, ?, ?, ?> replica,
            final Duration patience) {
        this.timers = timers;
        this.replica = replica;
        this.patience = patience;
    }

    void add(final PendingCalls.Call<Done> call) {
        calls.add(call);
        if (calls.size() == 1) {
            left = patience;
            asked = refused.get();
            onDue();
        }
    }

    void onDue() {
        if (left.isNegative() || calls.stream().allMatch(call -> call.reply().isDone())) {
            fail(Reason.NOT_READY, refused.get() == asked ? refusal : UNCONFIRMED);
            return;
        }
        left = left.minus(ASKED_AGAIN_AFTER);
        asked++;
        replica.destroy(reason -> {
            refusal = reason;
            refused.incrementAndGet();
        });
        timers.startSingleTimer(new MapSignal.DestroyDue<>(), ASKED_AGAIN_AFTER);
    }

    void onEnded(final ServiceEnd reason) {
        if (reason.kind() == ServiceEnd.Kind.DESTROYED) {
            calls.forEach(call -> call.answer(Done::getInstance));
        }
        fail(Reason.REFUSED, reason.explanation());
    }

    private void fail(final Reason unlessSent, final String explanation) {
        final Reason reason = refused.get() == asked ? unlessSent : Reason.UNKNOWN;
        calls.forEach(call -> call.answer(() -> {
            throw new NotDoneException(reason, explanation);
        }));
        calls.clear();
    }
}
