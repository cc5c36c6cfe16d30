/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.faults;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/** A fault of one node that lasts until the cluster is healed. The node goes on running. */
public enum Sickness {
    LATE_LINK,
    LATE_STREAM,
    LOSSY_LINK,
    LOST_DATA,
    LOST_LONG_DATA,
    LOST_TOKENS,
    LOST_CONTROL,
    CUT_OFF,
    HUNG_DISK,
    SLOW_DISK,
    FULL_DISK,
    BLOCKED_REPLICAS,
    CONGESTED_PORT;

    /**
     * What the seed has drawn.
     *
     * @param delay the round trip to the node if its link is affected
     * @param write how long a write takes if its disk is slow
     */
    public record Course(String description, Duration delay, Duration write) {
        Course(final String description, final Duration delay) {
            this(description, delay, Duration.ZERO);
        }
    }

    /** The delays of a late link, in each direction that is affected. */
    private static final int DELAY_MIN_MS = 20;

    /** Beacons are shorter than this, and writes are longer. */
    public static final int SHORT_FRAME_BYTES = 300;

    private record Limits(int delayMs, int lossPerMille, int writeMs) {}

    private static final Limits SEVERE = new Limits(3000, 950, 8000);
    private static final Limits MILD = new Limits(300, 200, 800);

    /**
     * Makes the node sick, in a way that the seed varies.
     *
     * @param hang how long a hung write takes
     */
    public Course inflict(final SimulatedCluster cluster, final NodeId node, final Duration hang) {
        return inflict(cluster, node, hang, SEVERE);
    }

    /** The same with a delay or a loss near those that a ring tolerates. No write hangs. */
    public Course inflictMildly(final SimulatedCluster cluster, final NodeId node) {
        return inflict(cluster, node, Duration.ZERO, MILD);
    }

    private Course inflict(final SimulatedCluster cluster, final NodeId node, final Duration hang, final Limits most) {
        final SplittableRandom random = cluster.random();
        final LinkConditions lost = LinkConditions.CALM.losing(1000);
        final List<FrameStream> all = List.of(FrameStream.values());
        final Course how = switch (this) {
            case LATE_LINK -> delay(cluster, node, all, most);
            case LATE_STREAM -> delay(cluster, node, List.of(all.get(random.nextInt(all.size()))), most);
            case LOST_DATA -> degrade(cluster, node, List.of(FrameStream.DATA), lost);
            case LOSSY_LINK -> {
                final int perMille = random.nextInt(50, most.lossPerMille);
                final Course course = degrade(cluster, node, all, LinkConditions.CALM.losing(perMille));
                yield new Course(perMille + " of 1000 frames, " + course.description, Duration.ZERO);
            }
            case LOST_LONG_DATA -> {
                final NodeSet others = cluster.all().minus(node);
                final String direction = direction(random);
                if (!direction.equals("outbound")) {
                    cluster.loseLongData(others, NodeSet.of(node), SHORT_FRAME_BYTES);
                }
                if (!direction.equals("inbound")) {
                    cluster.loseLongData(NodeSet.of(node), others, SHORT_FRAME_BYTES);
                }
                yield new Course(direction, Duration.ZERO);
            }
            case CONGESTED_PORT -> {
                final PortConditions port = BadPorts.draw(random);
                cluster.congest(node.value(), port);
                yield new Course(port.toString(), port.longestWait());
            }
            case LOST_TOKENS -> degrade(cluster, node, List.of(FrameStream.TOKEN), lost);
            case LOST_CONTROL -> degrade(cluster, node, List.of(FrameStream.CONTROL), lost);
            case CUT_OFF -> degrade(cluster, node, all, lost);
            case HUNG_DISK -> slowDisk(cluster, node, hang);
            case SLOW_DISK -> slowDisk(cluster, node, Duration.ofMillis(spread(random, DELAY_MIN_MS, most.writeMs)));
            case BLOCKED_REPLICAS -> {
                cluster.blockReplicas(node.value());
                yield new Course("their thread stands still", Duration.ZERO);
            }
            case FULL_DISK -> {
                cluster.host(node.value()).fillDisk();
                yield new Course("all writes fail", Duration.ZERO);
            }
        };
        return new Course("node " + node + " has " + this + " (" + how.description + ")", how.delay, how.write);
    }

    /** Whether some frames get through, and others do not. */
    public boolean losesFramesByChance() {
        return this == LOSSY_LINK || this == CONGESTED_PORT;
    }

    /** Whether one stream carries nothing, whatever the seed has drawn, while the others work. */
    public boolean breaksAStream() {
        return this == LOST_DATA || this == LOST_TOKENS || this == LOST_CONTROL;
    }

    private static Course delay(
            final SimulatedCluster cluster, final NodeId node, final List<FrameStream> streams, final Limits most) {
        final Duration delay = Duration.ofMillis(spread(cluster.random(), DELAY_MIN_MS, most.delayMs));
        final Course course = degrade(cluster, node, streams, LinkConditions.CALM.delaying(delay.toNanos(), 500_000L));
        return new Course(delay.toMillis() + " ms, " + course.description, course.delay);
    }

    private static Course degrade(
            final SimulatedCluster cluster,
            final NodeId node,
            final List<FrameStream> streams,
            final LinkConditions conditions) {
        final NodeSet others = cluster.all().minus(node);
        final String direction = direction(cluster.random());
        if (!direction.equals("outbound")) {
            cluster.act(new Action.Degrade(others, NodeSet.of(node), streams, conditions));
        }
        if (!direction.equals("inbound")) {
            cluster.act(new Action.Degrade(NodeSet.of(node), others, streams, conditions));
        }
        return new Course(
                streams + " " + direction,
                Duration.ofNanos(conditions.minDelayNs() * (direction.equals("both ways") ? 2 : 1)));
    }

    private static String direction(final SplittableRandom random) {
        return List.of("inbound", "outbound", "both ways").get(random.nextInt(3));
    }

    private static Course slowDisk(final SimulatedCluster cluster, final NodeId node, final Duration write) {
        cluster.act(new Action.SlowDisk(node, write.toNanos()));
        return new Course("a write takes " + write.toMillis() + " ms", Duration.ZERO, write);
    }

    /** Each order of magnitude is equally likely. */
    private static long spread(final SplittableRandom random, final int least, final int most) {
        return Math.round(least * StrictMath.pow((double) most / least, random.nextDouble()));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
