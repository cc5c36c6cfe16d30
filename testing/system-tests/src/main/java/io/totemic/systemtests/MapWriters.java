/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** Processes that write to maps without a pause, and what they were answered. */
final class MapWriters {

    private static final long SERVED_LIMIT_S = 120;
    private static final long POLL_MS = 20;

    private final Ring ring;
    private final boolean isDurable;
    private final int maps;
    private final Map<String, Long> answered = new HashMap<>();
    private final Set<String> harmed = new TreeSet<>();

    private final boolean hasLeasedReads;
    private long reads;
    private long readsAtOnce;
    private long staleReads;

    MapWriters(final Ring ring, final boolean isDurable, final boolean hasLeasedReads, final int maps) {
        this.maps = maps;
        this.hasLeasedReads = hasLeasedReads;
        this.ring = ring;
        this.isDurable = isDurable;
    }

    void start(final int node) {
        ring.startChild(
                "map-member",
                node,
                List.of(
                        "--durable",
                        String.valueOf(isDurable),
                        "--leased-reads",
                        String.valueOf(hasLeasedReads),
                        "--maps",
                        String.valueOf(maps)));
    }

    /** Waits until each running process has had another answer. */
    void awaitAnswers() throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SERVED_LIMIT_S);
        ring.lives().forEach(this::collect);
        for (final NodeProcess process : ring.processes()) {
            while (process.count("WRITTEN") == 0) {
                if (!process.isAlive() || System.nanoTime() - endNs > 0) {
                    throw new ScenarioFailure("node " + process.node() + " does not write" + process.lastOutput());
                }
                Thread.sleep(POLL_MS);
            }
        }
    }

    private void collect(final NodeProcess process) {
        for (final NodeProcess.Line line : process.drain()) {
            if (line.word().equals("WRITTEN")) {
                answered.merge(line.text(0), line.number(1), Math::max);
            } else if (line.word().equals("UNMET")) {
                harmed.add(line.text(0));
            } else if (line.word().equals("READS")) {
                reads += line.number(0);
                readsAtOnce += line.number(1);
            } else if (line.word().equals("STALE")) {
                staleReads++;
            }
        }
    }

    /** Waits until all running processes write, and claims that each has all that any process was ever answered. */
    void claimNothingLost(final Report report, final String after) throws InterruptedException {
        awaitAnswers();
        for (final NodeProcess process : ring.processes()) {
            final NodeProcess.Line line = process.ask("READ", "COUNTS");
            final Map<String, Long> counts = new HashMap<>();
            for (int field = 0; field < line.fields().size(); field += 2) {
                counts.put(line.text(field), line.number(field + 1));
            }
            answered.keySet().stream()
                    .filter(key -> counts.getOrDefault(key, 0L) < answered.get(key))
                    .forEach(harmed::add);
        }
        report.claim(
                harmed.isEmpty(),
                "%s: %d writes were answered so far, %d clients miss any",
                after,
                answered.values().stream().mapToLong(Long::longValue).sum(),
                harmed.size());
    }

    /** Claims that no read was stale, and that the lease was used. */
    void claimFreshReads(final Report report) {
        if (hasLeasedReads) {
            ring.lives().forEach(this::collect);
            report.claim(
                    staleReads == 0 && readsAtOnce > 0,
                    "%d reads, %d of them answered at once, %d stale",
                    reads,
                    readsAtOnce,
                    staleReads);
        }
    }
}
