/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.queue.Job;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The runs of one repeated job with a fixed period, and the checks of the guarantee Q7. */
final class TimerLedger {

    private record Run(Instant due, Instant last) {}

    private final Duration period;
    private final Consumer<String> mistake;
    private final TreeMap<Place, Run> byToken = new TreeMap<>();
    private final Set<Instant> acknowledged = new HashSet<>();

    TimerLedger(final Duration period, final Consumer<String> mistake) {
        this.period = period;
        this.mistake = mistake;
    }

    void onDelivered(final Job<String> job, final Instant now) {
        final Run run = new Run(job.due(), job.due().plus(period.multipliedBy(job.skipped())));
        byToken.put(job.token(), run);
        if (run.last.isAfter(now)) {
            mistake.accept("Q6 NeverEarly: " + job.id() + " has run before it was due");
        }
        job.whenAcknowledged().thenRun(() -> {
            if (!acknowledged.add(run.due)) {
                mistake.accept("Q7 OncePerOccurrence: " + job.id() + " was done twice for " + run.due);
            }
        });
    }

    /**
     * The runs must cover all occurrences without overlap, begin no earlier than {@code from}, and reach {@code until}.
     *
     * @param hasDied whether an occurrence has used up its attempts, and so may have reached no handler
     */
    void check(final Instant from, final Instant until, final boolean hasDied) {
        Run before = null;
        for (final Run run : byToken.values()) {
            if (before == null ? run.due.isBefore(from) : !run.equals(before) && !run.due.isAfter(before.last)) {
                mistake.accept("Q7 OncePerOccurrence: the run for " + run.due + " follows "
                        + (before == null ? from : before));
            } else if (before != null && run.due.isAfter(before.last.plus(period)) && !hasDied) {
                mistake.accept("Q7 NoneMissed: no run has declared what came after " + before.last);
            }
            before = run;
        }
        if (!hasDied && (before == null || before.last.isBefore(until))) {
            mistake.accept("Q7 NoneMissed: no run has reached " + until);
        }
    }
}
