/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.user.Owner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The wall clocks of a simulated cluster, which {@code Instant.now()} reads and by which the timers of queues are due.
 * They run with virtual time, and a node keeps its error through a restart.
 */
public final class WallClocks {

    private final SimulatedCluster cluster;
    private final Map<NodeId, Duration> errors = new TreeMap<>();
    private Instant atStart = Instant.parse("2030-01-01T00:00:00Z");

    WallClocks(final SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** The true time. Unless it is set, a run begins on 1 January 2030 at midnight UTC. */
    public Instant now() {
        return atStart.plus(cluster.now());
    }

    /** Sets the true time, and with it all clocks. No virtual time passes. */
    public WallClocks set(final Instant time) {
        atStart = time.minus(cluster.now());
        return this;
    }

    /** Puts the clock of a node so far ahead of the true time, or behind it if {@code error} is negative. */
    public WallClocks skew(final int node, final Duration error) {
        errors.put(NodeId.of(node), Objects.requireNonNull(error, "error"));
        return this;
    }

    InstantSource of(final NodeId node) {
        return () -> now().plus(errors.getOrDefault(node, Duration.ZERO));
    }

    /** The test and clients have the true time. */
    Instant timeOf(final Owner process) {
        return process == null || process.node() == 0
                ? now()
                : of(NodeId.of(process.node())).instant();
    }
}
