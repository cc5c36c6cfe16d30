/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * L6: while nothing changes except that nodes are started, a ring whose members all hear each other only grows,
 * whatever links are missing. A node that does not hear one of the members cannot make the others leave that member
 * behind. With {@code totemic.silence} this holds for majorities whose disks are faster than that: a minority gives up
 * a member that keeps it from joining the others, and every ring gives up one that waits for its disk. With or
 * without it, a minority yields a member that belongs to a majority whose nodes all hear each other.
 */
public final class Cohesion implements Checker {

    @Override
    public String id() {
        return "L6";
    }

    @Override
    public String property() {
        return "while nodes only start, a ring whose members hear each other stays whole";
    }

    @Override
    public void check(final Trace trace, final Consumer<String> violations) {
        final Trace.Standstill standstill = trace.standstill();
        if (standstill == null) {
            return;
        }
        final SortedMap<NodeId, List<RegularConfiguration>> ringsOf = new TreeMap<>();
        final Map<RingId, NodeSet> installedBy = new LinkedHashMap<>();
        final Map<RingId, Long> installedNs = new LinkedHashMap<>();
        final Map<RingId, Long> lastInstalledNs = new LinkedHashMap<>();
        for (final Trace.ProcessId process : trace.up()) {
            final List<RegularConfiguration> rings = new ArrayList<>();
            for (final Trace.RingEvent event : trace.ringEventsOf(process)) {
                if (event instanceof Trace.Configured configured
                        && configured.configuration() instanceof RegularConfiguration regular
                        && event.atNs() > standstill.linksFromNs()
                        && event.atNs() <= standstill.untilNs()) {
                    rings.add(regular);
                    installedNs.merge(regular.ringId(), event.atNs(), Math::min);
                    lastInstalledNs.merge(regular.ringId(), event.atNs(), Math::max);
                    installedBy.merge(regular.ringId(), NodeSet.of(process.node()), NodeSet::plus);
                }
            }
            ringsOf.put(process.node(), rings);
        }
        for (final Map.Entry<NodeId, List<RegularConfiguration>> each : ringsOf.entrySet()) {
            for (int i = 1; i < each.getValue().size(); i++) {
                final RegularConfiguration ring = each.getValue().get(i - 1);
                final RegularConfiguration next = each.getValue().get(i);
                if (installedBy.get(ring.ringId()).equals(ring.members())
                        && standstill.isFullyConnected(ring.members())
                        && !mayGiveUpMembers(
                                trace,
                                ring.members(),
                                installedNs.get(ring.ringId()),
                                lastInstalledNs.get(next.ringId()))
                        && !ring.members().isSubsetOf(next.members())
                        && !mayYield(trace, ring.members(), NodeSet.copyOf(ringsOf.keySet()))) {
                    violations.accept(
                            each.getKey() + " moved from ring " + ring + ", whose members hear each other, to ring "
                                    + next + " without " + ring.members().minus(next.members()));
                }
            }
        }
    }

    private static boolean mayYield(final Trace trace, final NodeSet members, final NodeSet up) {
        return 2 * members.size() <= trace.configuredNodes()
                && members.asList().stream()
                        .anyMatch(member -> growsToMajority(trace, NodeSet.of(member), up.minus(member)));
    }

    private static boolean growsToMajority(final Trace trace, final NodeSet taken, final NodeSet rest) {
        if (!trace.standstill().isFullyConnected(taken)
                || 2 * (taken.size() + rest.size()) <= trace.configuredNodes()) {
            return false;
        }
        return 2 * taken.size() > trace.configuredNodes()
                || growsToMajority(trace, taken.plus(rest.lowest()), rest.minus(rest.lowest()))
                || growsToMajority(trace, taken, rest.minus(rest.lowest()));
    }

    private static boolean mayGiveUpMembers(
            final Trace trace, final NodeSet members, final long fromNs, final long untilNs) {
        final long silenceNs = trace.standstill().silenceNs();
        return silenceNs > 0
                && (2 * members.size() <= trace.configuredNodes()
                        || trace.hasSlowWrite(members, silenceNs, fromNs, untilNs));
    }
}
