/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything that determines a run: equal scenarios give equal runs.
 *
 * @param seed decides what the schedule does not: delays, losses, the order of tasks, the content of messages
 * @param nodes 1 to 64, with the ids 1, 2, 3, ...
 * @param durationNs length of the part with faults and traffic, in virtual time. After it everything is healed, and the
 *     run settles
 * @param network conditions of links that the schedule does not change
 * @param totem keys of corosync.conf's section totem and their values; {@link #GROUP_LIMITS}; {@link #ATTACKER}; {@link
 *     #SILENCE}; keys of its section quorum, with the prefix {@code quorum.}; and {@code votes.N} for the votes of node
 *     N
 * @param initialSeq number after which the sequences of each ring begin, unsigned; 0 in production
 * @param schedule what happens; no step is later than the duration
 */
public record Scenario(
        long seed,
        int nodes,
        long durationNs,
        LinkConditions network,
        SortedMap<String, String> totem,
        int initialSeq,
        Schedule schedule) {

    /**
     * A key that corosync.conf does not have. Its value is three numbers, separated by slashes: how many bytes members
     * may be behind before sends on their node are refused, and before the ring is throttled; and after how many ms a
     * member that consumes nothing is evicted.
     */
    public static final String GROUP_LIMITS = "groups.limits";

    /** Prefix of the keys of section quorum. */
    public static final String QUORUM = "quorum.";

    /** Prefix of the keys for the votes of a node. */
    public static final String VOTES = "votes.";

    /**
     * Another key that corosync.conf does not have. If it is set, frames are encrypted, and an attacker on the network
     * replays and forges some. Its value is the mean time between two attempts, in ms.
     */
    public static final String ATTACKER = "attacker.interval_ms";

    /** The key {@code silence} of section totemic. */
    public static final String SILENCE = "totemic.silence";

    /** Key for the number of links between the nodes; 1 without it. */
    public static final String LINKS = "nodelist.links";

    /** Highest number of nodes. */
    public static final int NODES_MAX = 64;

    /** A frame or disk write that takes no longer than this delays nobody. */
    private static final long FAST_NS = 5_000_000L;

    public Scenario {
        if (nodes < 1 || nodes > NODES_MAX) {
            throw new IllegalArgumentException("nodes is " + nodes + ", must be 1.." + NODES_MAX);
        }
        final List<Step> steps = schedule.steps();
        if (!steps.isEmpty() && steps.get(steps.size() - 1).atNs() > durationNs) {
            throw new IllegalArgumentException("a step at "
                    + steps.get(steps.size() - 1).atNs() + " ns, after the duration of " + durationNs + " ns");
        }
        totem = new TreeMap<>(totem);
    }

    /** This scenario with other steps. */
    public Scenario with(final Schedule newSchedule) {
        return new Scenario(seed, nodes, durationNs, network, totem, initialSeq, newSchedule);
    }

    /** This scenario with another seed. */
    public Scenario withSeed(final long newSeed) {
        return new Scenario(newSeed, nodes, durationNs, network, totem, initialSeq, schedule);
    }

    /** This scenario with sequences that begin elsewhere. */
    public Scenario withInitialSeq(final int newInitialSeq) {
        return new Scenario(seed, nodes, durationNs, network, totem, newInitialSeq, schedule);
    }

    /** Whether the key belongs to votequorum. */
    public static boolean isOfVotes(final String key) {
        return key.startsWith(QUORUM) || key.startsWith(VOTES);
    }

    /** Whether options of votequorum are set, or votes are changed. */
    public boolean isAboutVotes() {
        return totem.keySet().stream().anyMatch(Scenario::isOfVotes)
                || schedule.steps().stream().anyMatch(step -> step.action().isOfVotes());
    }

    /** Whether the schedule only starts nodes and gives them work. */
    public boolean isWithoutFaults() {
        return schedule.steps().stream()
                .allMatch(step -> step.action().isWork() || step.action() instanceof Action.Start);
    }

    /**
     * Time from which on nodes do nothing but leave, after all have been started, with a fast network and fast disks.
     * {@code Long.MAX_VALUE} if this is another kind of scenario.
     */
    public long onlyLeavesFromNs() {
        final Set<NodeId> withFastDisks = new TreeSet<>();
        long fromNs = Long.MAX_VALUE;
        for (final Step step : schedule.steps()) {
            final Action action = step.action();
            if (action instanceof Action.Leave) {
                fromNs = Math.min(fromNs, step.atNs());
            } else if (action instanceof Action.SlowDisk disk && disk.writeNs() > 0 && disk.writeNs() <= FAST_NS) {
                withFastDisks.add(disk.node());
            } else if (!action.isWork() && !(action instanceof Action.Start && fromNs == Long.MAX_VALUE)) {
                return Long.MAX_VALUE;
            }
        }
        final boolean isNetworkFast =
                network.isLossless() && network.minDelayNs() + network.meanExtraDelayNs() <= FAST_NS;
        return isNetworkFast && withFastDisks.size() == nodes ? fromNs : Long.MAX_VALUE;
    }
}
