/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks;

import io.totemic.Totemic;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a grant costs while few and while many requests wait for the same lock. */
@Command(
        name = "waiters",
        description = "Three nodes in one JVM share a lock: a grant among 100 and 10 000 waiters."
                + " Fails if its cost more than doubles.")
final class WaitersCommand extends CrowdScenario {
    /** A queue whose length stays the same: each holder releases at once, and a new request takes the last place. */
    private final class Line {
        private final String key;
        private final BlockingQueue<Locks.Attempt> answers = new LinkedBlockingQueue<>();
        private int requests;

        private Line(final int waiters) {
            key = waiters + " waiters";
            IntStream.rangeClosed(0, waiters).forEach(i -> request());
        }

        private void request() {
            final var _ = tables.get(requests++ % NODES)
                    .acquire(key, LockTable.Mode.EXCLUSIVE, null)
                    .thenAccept(answers::add);
        }

        private Cost turn() throws InterruptedException {
            return costOf(grants, i -> {
                final Locks.Attempt attempt = answers.poll(1, TimeUnit.MINUTES);
                ScenarioFailure.unless(attempt instanceof Locks.Held, "the lock was not granted: " + attempt);
                ((Locks.Held) attempt).close();
                request();
            });
        }
    }

    @Option(names = "--grants", defaultValue = "700", description = "Grants of each turn; by default ${DEFAULT-VALUE}.")
    private int grants;

    private List<Locks> tables;

    @Override
    protected String title() {
        return "Waiters: one lock passes through a queue of requests from 3 nodes in one JVM";
    }

    @Override
    long neededBytes() {
        return 0;
    }

    @Override
    void measure() throws InterruptedException {
        ScenarioFailure.unless(grants > 0, "--grants must be at least 1");
        tables = IntStream.rangeClosed(1, NODES)
                .mapToObj(node -> Locks.open(Totemic.get(start(node)), "waiters"))
                .toList();
        final Line shortLine = new Line(FEW);
        final Line longLine = new Line(MANY);
        compare("a grant among waiters", MANY, seconds -> longLine.turn(), seconds -> shortLine.turn());
        tables.forEach(Locks::close);
        for (final Line line : List.of(shortLine, longLine)) {
            line.answers.stream().filter(Locks.Held.class::isInstance).forEach(held -> ((Locks.Held) held).close());
        }
    }
}
