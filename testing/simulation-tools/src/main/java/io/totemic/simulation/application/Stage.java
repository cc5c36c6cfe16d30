/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** What all parts of a run share, and the passing of time. */
record Stage(
        SimulatedCluster cluster,
        SplittableRandom random,
        Setup setup,
        Hosts hosts,
        TimeLimits limits,
        Findings findings) {

    private static final Duration LOOK = Duration.ofMillis(100);

    Duration now() {
        return cluster.now();
    }

    void runFor(final Duration time) {
        cluster.runFor(time);
    }

    /** Runs the cluster until nothing is missing. {@code missing} describes the first thing that is. */
    void await(final String check, final Duration limit, final Supplier<Optional<String>> missing) {
        final Duration end = now().plus(limit);
        for (Optional<String> what = missing.get(); what.isPresent(); what = missing.get()) {
            final String text = what.get();
            findings.check(now().compareTo(end) < 0, () -> check + ": " + text + " after " + Findings.seconds(limit));
            runFor(LOOK);
        }
    }

    /** Runs the cluster until a call is answered that no fault should hinder. */
    <T> T resultOf(final CompletionStage<T> call) {
        return cluster.await(call, TimeLimits.CALLS);
    }

    TotemicNode totemic(final NodeId node) {
        return cluster.totemic(node.value());
    }

    /** True one time in so many. */
    boolean isDrawn(final int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    Duration upTo(final Duration longest) {
        return Duration.ofMillis(random.nextLong(longest.toMillis() + 1));
    }

    <T> T anyOf(final List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    NodeId anyOf(final NodeSet nodes) {
        return anyOf(nodes.asList());
    }

    NodeSet someOf(final NodeSet nodes, final int count) {
        NodeSet chosen = NodeSet.EMPTY;
        while (chosen.size() < count) {
            chosen = chosen.plus(anyOf(nodes.minus(chosen)));
        }
        return chosen;
    }
}
