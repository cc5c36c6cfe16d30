/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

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

    ClientLeases(final long ownNs, final long storedNs, final long nowNs) {
        this.ownNs = ownNs;
        onDisk = new LongestPromise(storedNs, ownNs, nowNs);
        formerNs = storedNs;
        formerUntilNs = nowNs + storedNs;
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

    /** A ring whose members have these terms is primary. */
    LeaseTerm.ForClients onPrimary(final Map<NodeId, Terms> terms, final PrimaryRule rule) {
        final long leaseNs = terms.values().stream()
                .mapToLong(Terms::clientLeaseNs)
                .filter(ns -> rule.isMajority(nodesWhere(terms, each -> each.clientLeaseNs() >= ns)))
                .reduce(0, Math::max);
        longestNs = Math.max(longestNs, leaseNs);
        final boolean mayHaveBeenGiven =
                rule.isMajority(rule.nodes().minus(nodesWhere(terms, each -> each.clientWaitNs() == 0)));
        final long saidNs =
                terms.values().stream().mapToLong(Terms::clientWaitNs).reduce(0, Math::max);
        return new LeaseTerm.ForClients(leaseNs, Math.max(longestNs, mayHaveBeenGiven ? saidNs : 0));
    }

    private static NodeSet nodesWhere(final Map<NodeId, Terms> terms, final Predicate<Terms> condition) {
        return NodeSet.copyOf(terms.keySet().stream()
                .filter(node -> condition.test(terms.get(node)))
                .toList());
    }
}
