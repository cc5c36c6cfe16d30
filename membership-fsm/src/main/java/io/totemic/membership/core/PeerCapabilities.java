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
import io.totemic.protocol.Release;
import io.totemic.protocol.SharedCapabilities;
import io.totemic.protocol.message.Join;
import java.util.TreeMap;

/**
 * Records the capabilities that nodes announce in their JOINs, to identify the members that keep a ring from using all
 * capabilities of this node. The capabilities of a ring are not determined here but by the commit token, which is the
 * same at all members.
 */
final class PeerCapabilities {

    private final TreeMap<NodeId, Capabilities> saidBy = new TreeMap<>();
    private final TreeMap<NodeId, Release> releases = new TreeMap<>();
    private final Release announced;
    private SharedCapabilities shared;
    private NodeSet withoutBeacons = NodeSet.EMPTY;

    PeerCapabilities(final Capabilities own, final Release release) {
        shared = new SharedCapabilities(own);
        // A node that has no high capabilities may stand beside version 0.1, which refuses a JOIN with an appendix.
        announced = own.bits() >>> Integer.SIZE == 0 ? Release.UNKNOWN : release;
    }

    /** The release for the JOINs of this node. */
    Release announced() {
        return announced;
    }

    void heard(final Join join) {
        saidBy.put(join.sender(), join.capabilities());
        releases.put(join.sender(), join.release());
        withoutBeacons = join.capabilities().has(Capability.BEACONS)
                ? withoutBeacons.minus(join.sender())
                : withoutBeacons.plus(join.sender());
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
        final TreeMap<NodeId, String> versions = new TreeMap<>();
        releases.forEach((node, release) -> {
            if (plan.members().contains(node) && !release.equals(Release.UNKNOWN)) {
                versions.put(node, release.toString());
            }
        });
        shared = new SharedCapabilities(
                shared.own(),
                plan.capabilities(),
                lackedBy,
                shared.ringsHeldDown() + (missing.isEmpty() ? 0 : 1),
                versions);
        if (!missing.isEmpty()) {
            out.add(new MembershipEffect.RingHeldDown(plan.ringId(), shared));
        }
    }

    /** The nodes that are known not to understand beacons. */
    NodeSet withoutBeacons() {
        return withoutBeacons;
    }

    SharedCapabilities shared() {
        return shared;
    }
}
