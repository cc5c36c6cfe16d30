/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.async.Reply;
import io.totemic.config.ClusterConfig;
import io.totemic.simulation.ClusterSettings;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Runs a test once for each seed, for test frameworks other than JUnit Jupiter.
 * <pre>{@code
 * Seeds.ofNodes(5).count(100).check(cluster -> cluster.start().awaitOneRing());
 * }</pre>
 *
 * <p>The first seed is run twice, and both runs must be identical. If the system property {@code totemic.seed} is set,
 * only that seed is run.
 */
public final class Seeds {

    /** System property that selects a single seed. */
    public static final String PROPERTY = "totemic.seed";

    private static final int DEFAULT_COUNT = 10;

    private final int nodes;
    /** Null if the cluster is built from {@link #nodes} and {@link #totem}. */
    private final ClusterConfig cluster;

    private final SortedMap<String, String> totem = new TreeMap<>();
    private long from = 1;
    private int count = DEFAULT_COUNT;
    private boolean hasSystemPerNode;

    private Seeds(final int nodes, final ClusterConfig cluster) {
        this.nodes = nodes;
        this.cluster = cluster;
    }

    /** Seeds 1 to 10, with a cluster of this many nodes, 1 to 64. */
    public static Seeds ofNodes(final int nodes) {
        return new Seeds(nodes, null);
    }

    /** Seeds 1 to 10, with a cluster of this configuration. It must have 1 to 64 nodes with the ids 1, 2, 3, ... */
    public static Seeds ofCluster(final ClusterConfig cluster) {
        return new Seeds(cluster.nodeList().nodes().size(), cluster);
    }

    /** The seeds to run: {@code count} seeds from {@code from} on, or only the one that the system property names. */
    public static List<Long> selected(final long from, final int count) {
        final Long only = Long.getLong(PROPERTY);
        return only != null
                ? List.of(only)
                : LongStream.range(from, from + count).boxed().toList();
    }

    /** Sets the first seed; 1 by default. */
    public Seeds from(final long newFrom) {
        from = newFrom;
        return this;
    }

    /** Sets the number of seeds; 10 by default. */
    public Seeds count(final int newCount) {
        count = newCount;
        return this;
    }

    /**
     * Sets a key of the {@code totem} section of corosync.conf.
     *
     * @throws IllegalStateException if the cluster was given by its whole configuration
     */
    public Seeds totem(final String key, final String value) {
        if (cluster != null) {
            throw new IllegalStateException("totem." + key + " must be set in the configuration that was given");
        }
        totem.put(key, value);
        return this;
    }

    /** Gives each node its own actor system, in which {@code Totemic.get} finds it. */
    public Seeds systemPerNode() {
        hasSystemPerNode = true;
        return this;
    }

    /**
     * Runs the test for each seed.
     *
     * @throws SimulationFailure at the first seed that fails. If the test has injected faults, it is repeated first,
     *     with fewer of them
     */
    public void check(final Consumer<SimulatedCluster> test) {
        final ClusterSettings settings = cluster != null
                ? new ClusterSettings(cluster, hasSystemPerNode)
                : new ClusterSettings(nodes, totem, hasSystemPerNode);
        final List<Long> seeds = selected(from, count);
        try (SeedSeries series = new SeedSeries(nameOfCaller(), settings)) {
            seeds.stream().limit(1).forEach(seed -> check(test, series, seed));
            seeds.forEach(seed -> check(test, series, seed));
            series.requireReached();
        }
    }

    private static String nameOfCaller() {
        return StackWalker.getInstance()
                .walk(frames -> frames.filter(frame -> !frame.getClassName().equals(Seeds.class.getName()))
                        .findFirst())
                .map(frame -> frame.getClassName().replaceAll(".*\\.", "") + "-line-" + frame.getLineNumber())
                .orElse("test");
    }

    private static void check(final Consumer<SimulatedCluster> test, final SeedSeries series, final long seed) {
        final SeedRun run = series.begin(seed);
        try {
            run.inVirtualTime(() -> {
                test.accept(run.cluster());
                series.finish(run);
            });
        } catch (final Throwable thrown) {
            throw Reply.rethrown(SeedSeries.isAbort(thrown) ? thrown : series.explain(run, thrown, test::accept));
        }
    }
}
