/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.lock.LockTable.Command;
import io.totemic.lock.core.TableEffect;
import io.totemic.lock.core.TableRequests;
import io.totemic.lock.engine.TableSignal.AnswerDue;
import io.totemic.lock.engine.TableSignal.PatienceOver;
import io.totemic.protocol.Effects;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/** Ends the waits of requests in time. Each has at most one timer. Part of the actor of the table. */
final class RequestTimers {

    /** How long a request waits for the answer of the replicas, however short its patience with other holders is. */
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(5);

    /** Pekko's timers accept no more than 248 days. */
    private static final Duration PATIENCE_MAX = Duration.ofDays(200);

    private final TimerScheduler<Command> timers;
    private final RingWatch<?> watch;
    private final TableRequests requests;
    private final Effects<TableEffect> effects;

    /** A longer patience counts as endless. Pekko refuses a delay of more than 2^31 ticks, however short those are. */
    private final Duration patienceMax;

    RequestTimers(
            final TimerScheduler<Command> timers,
            final Duration tick,
            final RingWatch<?> watch,
            final TableRequests requests,
            final Effects<TableEffect> effects) {
        this.timers = timers;
        this.watch = watch;
        this.requests = requests;
        this.effects = effects;
        patienceMax = Collections.min(List.of(PATIENCE_MAX, tick.multipliedBy(2_000_000_000)));
    }

    static boolean isPatient(final Duration patience) {
        return patience == null || !patience.isZero();
    }

    void start(final long number, final Duration patience) {
        if (isTimed(patience)) {
            final boolean isPatient = isPatient(patience);
            final boolean isShort = isPatient && patience.compareTo(ANSWERED_WITHIN) < 0;
            timers.startSingleTimer(
                    number,
                    isShort ? new TableSignal.Timeout(number, ANSWERED_WITHIN.minus(patience)) : new AnswerDue(number),
                    isPatient ? patience : ANSWERED_WITHIN);
        }
    }

    /** The request ends with a positive patience, even if the table is starting. */
    void makePunctual(final long number, final Duration patience) {
        if (!patience.isZero() && isTimed(patience)) {
            timers.startSingleTimer(number, new PatienceOver(number), patience);
        }
    }

    void cancel(final long number) {
        timers.cancel(number);
    }

    private boolean isTimed(final Duration patience) {
        return patience != null && patience.compareTo(patienceMax) < 0;
    }

    void onTimeout(final TableSignal.Timeout timeout) {
        final long number = timeout.requestNumber();
        timers.startSingleTimer(number, new AnswerDue(number), timeout.restForAnswer());
        requests.onTimeout(number, effects);
    }

    void onAnswerDue(final long number) {
        if (requests.onAnswerDue(number, effects)) {
            final Duration rest = watch.longestStart().plus(ANSWERED_WITHIN);
            timers.startSingleTimer(number, new PatienceOver(number), isTimed(rest) ? rest : patienceMax);
        }
    }
}
