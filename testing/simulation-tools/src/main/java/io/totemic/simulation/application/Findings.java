/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a run has done and counted. The first violation ends the run, because later ones would follow from it. */
final class Findings {
    private static final Logger LOG = LoggerFactory.getLogger("totemic.OPERATOR");

    /** A broken promise. Its message begins with the name of the check and a colon. */
    static final class Violation extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Violation(final String message) {
            super(message);
        }
    }

    private final SimulatedCluster cluster;
    private final TreeMap<String, Long> counts = new TreeMap<>();
    private final List<String> story = new ArrayList<>();

    Findings(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Must not be called from an actor or a callback of the product, which would swallow the violation. */
    void check(final boolean holds, final Supplier<String> violation) {
        if (!holds) {
            throw new Violation(violation.get() + ", at " + seconds(cluster.now()));
        }
    }

    /** Adds a step to the story that is printed with a violation. */
    void tell(final String what) {
        LOG.info("{}", what);
        story.add(seconds(cluster.now()) + " " + what);
    }

    void count(final String what) {
        counts.merge(what, 1L, Long::sum);
    }

    SortedMap<String, Long> counts() {
        return counts;
    }

    String story() {
        return String.join("; ", story);
    }

    static String seconds(final Duration time) {
        return String.format(Locale.ROOT, "%.2f s", time.toMillis() / 1000.0);
    }
}
