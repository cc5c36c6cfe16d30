/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.PrimaryRule;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ClientLeasesTest {

    private static final long LEASE_NS = 5_000_000_000L;
    private static final PrimaryRule THREE = new PrimaryRule(
            new TreeMap<>(Map.of(NodeId.of(1), 1, NodeId.of(2), 1, NodeId.of(3), 1)),
            PrimaryRule.QUORATE.tieBreaker(),
            PrimaryRule.QUORATE.trust());

    /** Nodes 1, 2 and so on, with these leases. */
    private static Map<NodeId, Terms> ring(final long... leasesNs) {
        final Map<NodeId, Terms> terms = new TreeMap<>();
        for (final long ns : leasesNs) {
            terms.put(NodeId.of(terms.size() + 1), new Terms(0, 0, 0, 0, 0, 0, ns, ns, Seniority.NONE, false));
        }
        return terms;
    }

    private static LeaseTerm.ForClients onFreshNode(final Map<NodeId, Terms> ring) {
        return new ClientLeases(0, 0, 0).onPrimary(ring, THREE);
    }

    @Test
    void shouldAllowOnlyWhatAMajorityWillWaitFor() {
        assertThat(onFreshNode(ring(3 * LEASE_NS, LEASE_NS, 0)).leaseNs()).isEqualTo(LEASE_NS);
        assertThat(onFreshNode(ring(LEASE_NS, 0, 0))).isEqualTo(new LeaseTerm.ForClients(0, 0));
    }

    @Test
    void shouldWaitForALeaseThatAnAbsentKeeperMayHaveGiven() {
        assertThat(onFreshNode(ring(LEASE_NS, 0))).isEqualTo(new LeaseTerm.ForClients(0, LEASE_NS));
    }

    @Test
    void shouldKeepThePromiseOfAnEarlierProcessUntilItsLeasesAreOver() {
        final ClientLeases restarted = new ClientLeases(0, LEASE_NS, 0);

        assertThat(restarted.waitNs(LEASE_NS - 1)).isEqualTo(LEASE_NS);
        assertThat(restarted.waitNs(LEASE_NS)).isZero();
    }
}
