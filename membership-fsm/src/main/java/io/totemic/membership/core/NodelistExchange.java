/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.Nodelist;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets only nodes with the same edition of the nodelist form a ring, and gives the latest edition to the others.
 *
 * <p>A node that was away while the nodelist was changed names other candidates than the rest. They would never agree,
 * and the ring would break whenever that node calls. So its JOINs are dropped until it has taken over the nodelist.
 * Editions of different clusters are not compared: such nodes must meet to find out who has the wrong state.
 */
final class NodelistExchange {

    private MembershipSettings settings;
    private long edition;
    private ClusterId cluster = ClusterId.NONE;
    /** Nodes whose edition is that of another cluster. */
    private final Set<NodeId> strangers = new TreeSet<>();

    private final TreeMap<NodeId, Long> toldNs = new TreeMap<>();
    private final TreeMap<NodeId, Long> offeredNs = new TreeMap<>();
    private long receivedEdition;
    private final TreeMap<NodeId, Nodelist.Entry> received = new TreeMap<>();

    NodelistExchange(final MembershipSettings settings) {
        this.settings = settings;
    }

    void configure(final MembershipSettings changed) {
        settings = changed;
    }

    /** Number of this node's edition; 0 if the nodelist was never changed while the cluster was running. */
    long edition() {
        return edition;
    }

    /** This node has the nodelist with this number in that cluster. Returns whether it had another one before. */
    boolean onEdition(final ClusterId of, final long number) {
        final long before = edition;
        if (of.isForeignTo(cluster)) {
            strangers.clear();
            edition = 0;
        }
        cluster = of.isKnown() ? of : cluster;
        edition = Math.max(edition, number);
        return edition != before;
    }

    /**
     * Whether the sender of {@code join} has another edition, so that the JOIN must be dropped. Then one of the two
     * nodes sends its nodelist to the other.
     */
    boolean isOfOtherEdition(final Join join, final long nowNs, final Effects<MembershipEffect> out) {
        if (join.nodelist() == edition) {
            strangers.remove(join.sender());
        }
        if (join.nodelist() == edition || join.isLeave()) {
            return false;
        }
        tell(join.sender(), join.nodelist() > edition, nowNs, out);
        return !strangers.contains(join.sender());
    }

    /**
     * A node is on another ring. If it does not know all members of this one, neither ring wants to merge, and it sends
     * no JOIN that would show its edition.
     */
    void onOtherRing(final NodeId node, final long nowNs, final Effects<MembershipEffect> out) {
        final Long lastNs = offeredNs.get(node);
        if (edition > 0 && (lastNs == null || nowNs - lastNs >= settings.consensusNs())) {
            offeredNs.put(node, nowNs);
            tell(node, false, nowNs, out);
        }
    }

    /** Another node has sent its nodelist, or a part of it, or asks for that of this node. */
    void onNodelist(final Nodelist message, final long nowNs, final Effects<MembershipEffect> out) {
        if (message.cluster().isForeignTo(cluster)) {
            strangers.add(message.sender());
            tell(message.sender(), true, nowNs, out);
            return;
        }
        strangers.remove(message.sender());
        if (message.edition() < edition) {
            tell(message.sender(), false, nowNs, out);
        }
        if (message.edition() <= edition || message.total() == 0) {
            return;
        }
        if (message.edition() != receivedEdition) {
            receivedEdition = message.edition();
            received.clear();
        }
        message.nodes().forEach(entry -> received.put(entry.node(), entry));
        if (received.size() >= message.total()) {
            if (received.containsKey(settings.self())) {
                out.add(new MembershipEffect.AdoptNodelist(
                        message.cluster(), receivedEdition, List.copyOf(received.values())));
            }
            receivedEdition = 0;
            received.clear();
        }
    }

    /** At most once in the interval at which JOINs are repeated. */
    private void tell(
            final NodeId node, final boolean isQuestion, final long nowNs, final Effects<MembershipEffect> out) {
        final Long lastNs = toldNs.get(node);
        if (lastNs == null || nowNs - lastNs >= settings.joinNs()) {
            toldNs.put(node, nowNs);
            out.add(new MembershipEffect.SendNodelist(node, cluster, edition, isQuestion));
        }
    }
}
