/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import io.totemic.journal.NodeJournal;
import io.totemic.protocol.SteadyClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * The rates of the last ten minutes, one sample a second, so that somebody who looks after an incident still sees it.
 * It reads counters and asks the ring loop nothing. Safe from any thread.
 */
public final class RateHistory {

    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int SAMPLES = 600;

    private final NodeJournal journal;
    private final ArrayDeque<RateSample> samples = new ArrayDeque<>(SAMPLES);
    private final SteadyClock clock;
    private RateSample.Reading last;
    private Cancellable timer;

    /** A history that does not measure yet. */
    public RateHistory(final NodeJournal journal) {
        this(journal, new SteadyClock(System::currentTimeMillis, System::nanoTime));
    }

    RateHistory(final NodeJournal journal, final SteadyClock clock) {
        this.journal = journal;
        this.clock = clock;
    }

    /** Starts to measure. */
    public synchronized void start(final ActorSystem<?> system) {
        timer = system.scheduler()
                .scheduleWithFixedDelay(Duration.ZERO, INTERVAL, this::measure, system.executionContext());
    }

    /** Stops measuring; has no effect if it was not started. */
    public synchronized void stop() {
        if (timer != null) {
            timer.cancel();
        }
    }

    private void measure() {
        measure(clock.steadyMs(), System.nanoTime());
    }

    synchronized void measure(final long nowMs, final long nowNs) {
        final RateSample.Reading reading = RateSample.Reading.of(journal, nowMs, nowNs);
        if (last != null) {
            if (samples.size() == SAMPLES) {
                samples.removeFirst();
            }
            samples.addLast(RateSample.between(last, reading));
        }
        last = reading;
    }

    /** All samples, oldest first. */
    public synchronized List<RateSample> samples() {
        final long stepMs = clock.stepMs();
        return samples.stream().map(sample -> sample.movedBy(stepMs)).toList();
    }

    /** The last sample; null if there is none yet. */
    public synchronized RateSample latest() {
        return samples.isEmpty() ? null : samples.getLast().movedBy(clock.stepMs());
    }
}
