/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.Capability;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SharedCapabilities;
import io.totemic.protocol.message.Join;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records the capabilities that nodes announce in their JOINs, to identify the members that keep a ring from using all
 * capabilities of this node. The capabilities of a ring are not determined here but by the commit token, which is the
 * same at all members.
 */
final class PeerCapabilities {

    private final TreeMap<NodeId, Capabilities> saidBy = new TreeMap<>();
    private SharedCapabilities shared;

    PeerCapabilities(final Capabilities own) {
        shared = new SharedCapabilities(own);
    }

    void heard(final Join join) {
        saidBy.put(join.sender(), join.capabilities());
    }

    /** A ring was installed. */
    void installed(final RecoveryPlan plan, final Effects<MembershipEffect> out) {
        final Capabilities missing = shared.own().minus(plan.capabilities());
        final TreeMap<NodeId, Capabilities> lackedBy = new TreeMap<>();
        for (final NodeId member : plan.members()) {
            final Capabilities lacked = missing.minus(saidBy.getOrDefault(member, Capabilities.ALL));
            if (!lacked.isEmpty()) {
                lackedBy.put(member, lacked);
            }
        }
        shared = new SharedCapabilities(
                shared.own(), plan.capabilities(), lackedBy, shared.ringsHeldDown() + (missing.isEmpty() ? 0 : 1));
        if (!missing.isEmpty()) {
            out.add(new MembershipEffect.RingHeldDown(plan.ringId(), shared));
        }
    }

    /** Those of {@code nodes} that are not known to lack the capability. */
    NodeSet thatMayHave(final Capability capability, final NodeSet nodes) {
        NodeSet found = nodes;
        for (final Map.Entry<NodeId, Capabilities> each : saidBy.entrySet()) {
            if (!each.getValue().has(capability)) {
                found = found.minus(each.getKey());
            }
        }
        return found;
    }

    SharedCapabilities shared() {
        return shared;
    }
}
