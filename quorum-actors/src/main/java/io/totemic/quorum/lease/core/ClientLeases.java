/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.Capabilities;
import io.totemic.protocol.Capability;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import java.util.Map;
import java.util.function.Predicate;

/**
 * How long the leases of clients may be. A lock table that begins anew has forgotten them, and must outwait them. So a
 * lease is only as long as a majority of the nodes has said that it will wait: each later primary ring has one of them.
 *
 * <p>Source: {@code docs/decisions/0132-sessions-belong-to-the-cluster.md}.
 */
final class ClientLeases {

    private final long ownNs;
    private final LongestPromise onDisk;

    /** What the previous process of this node has said, and when the leases that relied on that have ended. */
    private final long formerNs;

    private final long formerUntilNs;

    /** The longest lease that a ring with this process has allowed. */
    private long longestNs;

    /** Whether leases may have been given since the last primary ring with a build that does not know them. */
    private boolean mayBeUnannounced;

    ClientLeases(final long ownNs, final long storedNs, final long nowNs) {
        this.ownNs = ownNs;
        onDisk = new LongestPromise(storedNs, ownNs, nowNs);
        formerNs = storedNs;
        formerUntilNs = nowNs + storedNs;
        mayBeUnannounced = storedNs > 0;
    }

    LongestPromise onDisk() {
        return onDisk;
    }

    /** See {@link Terms#clientLeaseNs}. It must be on disk before it is said. */
    long promisedNs() {
        return ownNs;
    }

    /** See {@link Terms#clientWaitNs}. */
    long waitNs(final long nowNs) {
        return Math.max(ownNs, nowNs < formerUntilNs ? formerNs : 0);
    }

    /** What to add to the takeover on a ring with these capabilities. An older build drops the locks of sessions. */
    long addedToTakeoverNs(final Capabilities ofRing, final long nowNs) {
        return mayBeUnannounced && !ofRing.has(Capability.LASTING_SESSIONS) ? Math.max(longestNs, waitNs(nowNs)) : 0;
    }

    /** A ring whose members have these terms is primary. */
    LeaseTerm.ForClients onPrimary(final Map<NodeId, Terms> terms, final PrimaryRule rule, final Capabilities ofRing) {
        final boolean isSupported = ofRing.has(Capability.LASTING_SESSIONS);
        mayBeUnannounced = isSupported;
        final long leaseNs = terms.values().stream()
                .mapToLong(Terms::clientLeaseNs)
                .filter(ns -> isSupported && rule.isMajority(nodesWhere(terms, each -> each.clientLeaseNs() >= ns)))
                .reduce(0, Math::max);
        longestNs = Math.max(longestNs, leaseNs);
        final boolean mayHaveBeenGiven =
                isSupported && rule.isMajority(rule.nodes().minus(nodesWhere(terms, each -> each.clientWaitNs() == 0)));
        final long saidNs =
                terms.values().stream().mapToLong(Terms::clientWaitNs).reduce(0, Math::max);
        return new LeaseTerm.ForClients(leaseNs, Math.max(longestNs, mayHaveBeenGiven ? saidNs : 0), isSupported);
    }

    private static NodeSet nodesWhere(final Map<NodeId, Terms> terms, final Predicate<Terms> condition) {
        return NodeSet.copyOf(terms.keySet().stream()
                .filter(node -> condition.test(terms.get(node)))
                .toList());
    }
}
