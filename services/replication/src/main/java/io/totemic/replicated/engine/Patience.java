/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.NavigableSet;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Says when numbered calls have waited long enough. A timer costs more than all the rest of a call, so the calls of a
 * short period share one, and get none if they are answered by its end. Patience ends up to that period late, and never
 * early.
 *
 * @param <M> type of the messages of the actor that calls this
 */
public final class Patience<M> {

    private static final Duration SHARED_FOR = Duration.ofMillis(10);

    /** Calls that wait in vain still get this long, because an operator's decision may be on its way. */
    private static final Duration IN_VAIN_FOR = Duration.ofMillis(500);

    /** Pekko's timers accept no more than 248 days, so a longer timeout counts as none. */
    private static final Duration LONGEST = Duration.ofDays(200);

    /**
     * What the actor must pass to {@link #onDue}.
     *
     * @param number the patience of the calls up to this one is over; 0 at the end of a period
     * @param isEarly whether that holds only if they wait in vain
     */
    public record Due(long number, boolean isEarly) {}

    /** An actor may have several of these objects. */
    private record Key(Patience<?> owner, Due due) {}

    private final TimerScheduler<M> timers;
    private final Duration patience;
    private final Function<Due, M> message;
    private final NavigableSet<Long> open;
    private final ArrayDeque<Due> started = new ArrayDeque<>();
    private boolean isInPeriod;
    private boolean isInVain;

    /** For the calls in {@code open}: a view of those without an answer, whose numbers count up from 1. */
    public Patience(
            final TimerScheduler<M> timers,
            final Duration patience,
            final Function<Due, M> message,
            final NavigableSet<Long> open) {
        this.timers = timers;
        this.patience = patience;
        this.message = message;
        this.open = open;
    }

    /** Whether waiting cannot help from now on. */
    public void inVain(final boolean isNowInVain) {
        isInVain = isNowInVain;
        if (isInVain) {
            onCall();
        }
    }

    /** A call was added. */
    public void onCall() {
        if (!isInPeriod) {
            isInPeriod = true;
            start(new Due(0, false), SHARED_FOR);
        }
    }

    /** Returns the calls whose patience is over. */
    public List<Long> onDue(final Due due) {
        while (!started.isEmpty() && open.floor(started.getFirst().number) == null) {
            timers.cancel(new Key(this, started.removeFirst()));
        }
        if (due.number == 0) {
            isInPeriod = false;
            if (isInVain && !open.isEmpty()) {
                start(new Due(open.last(), true), IN_VAIN_FOR);
            }
            if (patience.compareTo(LONGEST) < 0
                    && !open.isEmpty()
                    && (started.isEmpty() || started.getLast().number < open.last())) {
                started.addLast(new Due(open.last(), false));
                start(started.getLast(), patience);
            }
        }
        return due.isEarly && !isInVain ? List.of() : List.copyOf(open.headSet(due.number, true));
    }

    private void start(final Due due, final Duration after) {
        timers.startSingleTimer(new Key(this, due), message.apply(due), after);
    }
}
