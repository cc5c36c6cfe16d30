/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.OlderJoin;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records what nodes announce in their JOINs, to name the members that hold a ring down, and the nodes that are too old
 * for it. The level of a ring is not determined here but by the commit token, which is the same at all members.
 */
final class PeerLevels {

    private final Level own;
    private final TreeMap<NodeId, Join> lastJoins = new TreeMap<>();
    private final TreeMap<NodeId, String> versions = new TreeMap<>();
    private final TreeMap<NodeId, String> refusals = new TreeMap<>();
    private Optional<Level> ofRing = Optional.empty();
    private NodeSet behind = NodeSet.EMPTY;
    private long ringsHeldDown;

    PeerLevels(final Level own) {
        this.own = own;
    }

    void heard(final Join join) {
        lastJoins.put(join.sender(), join);
    }

    void refuse(final OlderJoin join) {
        refusals.put(join.sender(), join.sentence());
    }

    void endRefusal(final NodeId node) {
        refusals.remove(node);
    }

    /** The nodes that are too old for a ring with this one. */
    NodeSet refused() {
        return NodeSet.copyOf(refusals.keySet());
    }

    /** Forgets the nodes that are no longer configured. */
    void configure(final NodeSet configured) {
        refusals.keySet().removeIf(node -> !configured.contains(node));
        lastJoins.keySet().removeIf(node -> !configured.contains(node));
    }

    /** A ring was installed. */
    void installed(final RecoveryPlan plan, final Effects<MembershipEffect> out) {
        ofRing = Optional.of(plan.level());
        behind = NodeSet.EMPTY;
        versions.clear();
        final boolean isHeldDown = plan.level() != own;
        lastJoins.forEach((node, join) -> {
            if (plan.members().contains(node)) {
                behind = isHeldDown && join.level() != own ? behind.plus(node) : behind;
                if (!join.release().equals(Release.UNKNOWN)) {
                    versions.put(node, join.release().toString());
                }
            }
        });
        if (isHeldDown) {
            ringsHeldDown++;
            out.add(new MembershipEffect.RingHeldDown(plan.ringId(), plan.level(), behind));
        }
    }

    RingLevels status() {
        return new RingLevels(own, ofRing, behind, ringsHeldDown, versions, refusals);
    }
}
