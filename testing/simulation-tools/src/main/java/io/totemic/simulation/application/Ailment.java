/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.faults.Sickness;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A lasting fault that has been given to one node.
 *
 * @param exclusions how many deadlines for sick nodes may pass until the others go on without the node
 * @param distance what the node adds to each rotation, if it is near enough to stay a member
 * @param naming the time within which the others must call the node sick; empty if the manual promises none
 */
record Ailment(int exclusions, Duration distance, Optional<Duration> naming) {
    /** Only pauses of more than about 0.2 s count towards a ban. */
    private static final Duration STALL = Duration.ofMillis(300);

    /** The faults besides those of {@link Sickness}. */
    private enum Outage {
        FAILED_HOST,
        KILLED_PROCESS,
        ORDERLY_STOP,
        PARTITION,
        PAUSE,
        STALLS,
        BLOCKED_DISPATCHER
    }

    /** Draws a fault, and gives it to the node. */
    static Ailment inflict(final Stage stage, final NodeId node) {
        return stage.isDrawn(3)
                ? inflict(stage, node, stage.anyOf(List.of(Outage.values())))
                : inflict(stage, node, stage.anyOf(List.of(Sickness.values())));
    }

    private static Ailment inflict(final Stage stage, final NodeId node, final Sickness sickness) {
        // A write that hangs does so even after the repair, so it takes no longer than it must.
        final Duration hang = stage.limits().namingOfDisks();
        final Sickness.Course course = sickness.inflict(stage.cluster(), node, hang);
        stage.hosts().awaitWritesAfterNextRepair(course.write());
        if (!course.delay().isZero()) {
            stage.hosts().onDelay(node, course.delay());
        }
        stage.findings().tell(course.description());
        stage.findings().count("faults: " + sickness);
        final boolean isTolerated = course.delay().compareTo(stage.limits().toleratedRoundTrip()) <= 0;
        return new Ailment(
                // It is a matter of chance when a lossy node has lost enough tests.
                sickness.losesFramesByChance() ? 2 : 1,
                isTolerated ? course.delay() : Duration.ZERO,
                namingOf(sickness, course, stage.limits()));
    }

    private static Optional<Duration> namingOf(
            final Sickness sickness, final Sickness.Course course, final TimeLimits limits) {
        return switch (sickness) {
            case LOST_DATA, LOST_TOKENS, LOST_CONTROL -> Optional.of(TimeLimits.NAMING_OF_STREAMS);
            case LOST_LONG_DATA -> Optional.of(TimeLimits.NAMING_OF_LONG_FRAMES);
            case HUNG_DISK, FULL_DISK -> Optional.of(limits.namingOfDisks());
            case BLOCKED_REPLICAS -> Optional.of(limits.namingOfReplicas());
            // A node whose answers take much longer counts as silent, and such a node has no symptom.
            case LATE_LINK ->
                Optional.of(TimeLimits.NAMING_OF_DISTANCE)
                        .filter(any -> course.delay().compareTo(TimeLimits.DISTANT) > 0
                                && course.delay().compareTo(limits.longestRoundTrip()) <= 0);
            case LATE_STREAM, LOSSY_LINK, SLOW_DISK, CUT_OFF, CONGESTED_PORT -> Optional.empty();
        };
    }

    private static Ailment inflict(final Stage stage, final NodeId node, final Outage outage) {
        final SimulatedCluster cluster = stage.cluster();
        final String name = outage.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        stage.findings().tell(name + " of node " + node);
        stage.findings().count("faults: " + name);
        switch (outage) {
            case FAILED_HOST -> cluster.crash(node.value());
            case KILLED_PROCESS -> cluster.kill(node.value());
            case ORDERLY_STOP -> cluster.leave(node.value());
            case PARTITION ->
                cluster.cut(NodeSet.of(node), cluster.all().minus(node))
                        .cut(cluster.all().minus(node), NodeSet.of(node));
            case PAUSE ->
                stage.hosts()
                        .pause(
                                node,
                                stage.upTo(stage.limits()
                                        .standstill(1, Duration.ZERO)
                                        .multipliedBy(2)));
            case STALLS -> stage.hosts().stall(node, STALL.plus(stage.upTo(STALL)), STALL.multipliedBy(3));
            case BLOCKED_DISPATCHER -> cluster.blockReplicaDispatcher(node.value());
        }
        return new Ailment(
                // A ban takes at least four pauses.
                outage == Outage.STALLS ? 3 : 1,
                Duration.ZERO,
                outage == Outage.BLOCKED_DISPATCHER
                        ? Optional.of(stage.limits().namingOfReplicas())
                        : Optional.empty());
    }
}
