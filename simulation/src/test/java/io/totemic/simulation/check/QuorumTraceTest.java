/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.RingId;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which quorate rings need not follow those of an earlier cluster. */
final class QuorumTraceTest {
    private final QuorumTrace trace = new QuorumTrace();

    /** Cluster 7 has run on nodes 4 and 5, and has also listed node 2. Then a ring is quorate by nodes 1, 2 and 3. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            only new nodes,      13, 9, false, 1, true
            a listed node,       12, 9, false, 1, false
            the same identity,   13, 7, false, 1, false
            a settled identity,  13, 9, true,  1, false
            a changed roster,    13, 9, false, 2, false
            """)
    void shouldLeaveOutOnlyRingsOnWhichUnlistedNodesProposeACluster(
            final String name,
            final String members,
            final long cluster,
            final boolean isSettled,
            final long number,
            final boolean isLeftOut) {
        trace.rostersChange();
        report(4, "45", new AgreedRoster(new ClusterId(7), false, 1, votes("245"), 3));
        final RingId later =
                report(8, members, new AgreedRoster(new ClusterId(cluster), isSettled, number, votes("123"), 3));

        assertThat(trace.ringsOfUnlistedNodes()).isEqualTo(isLeftOut ? Set.of(later) : Set.of());
    }

    /** Cluster 7 has run on node 1. Then a ring is quorate with a stored identity, and a roster of these nodes. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            only added nodes,        23, 9, 123, true
            with the old node,       12, 9, 123, false
            the same identity,       23, 7, 123, false
            the old node is missing, 23, 9, 234, false
            """)
    void shouldLeaveOutOnlyRingsOnWhichAddedNodesContinueTheirOwnCluster(
            final String name, final String members, final long cluster, final String listed, final boolean isLeftOut) {
        trace.rostersChange();
        report(4, "1", new AgreedRoster(new ClusterId(7), true, 1, votes("1"), 1));
        final RingId later = report(8, members, new AgreedRoster(new ClusterId(cluster), true, 3, votes(listed), 3));

        assertThat(trace.ringsOfReusedHosts()).isEqualTo(isLeftOut ? Set.of(later) : Set.of());
        assertThat(trace.majorities()).as("rings whose leases are checked").contains(later);
    }

    @Test
    void shouldCheckTheRingsOfReusedHostsIfTheEarlierClusterGoesOn() {
        final AgreedRoster earlier = new AgreedRoster(new ClusterId(7), true, 1, votes("1"), 1);
        final AgreedRoster reused = new AgreedRoster(new ClusterId(9), true, 3, votes("123"), 3);
        trace.rostersChange();
        report(4, "1", earlier);
        final RingId first = report(8, "23", reused);
        report(12, "1", earlier);
        report(16, "23", reused);

        assertThat(trace.ringsOfReusedHosts()).containsExactly(first);
    }

    private RingId report(final long seq, final String digits, final AgreedRoster roster) {
        final NodeSet members = NodeSet.copyOf(votes(digits).keySet());
        final RingId ring = new RingId(members.lowest(), seq);
        final QuorumExplanation why = new QuorumExplanation(
                QuorumExplanation.Rule.MAJORITY, members.lowest(), 3, 2, 2, 0, votes(digits), null);
        final QuorumStatus status = new QuorumStatus(
                why.verdict(), ring, members, why, List.of(), Set.of(), roster, List.of(), QuorumStatus.Device.NONE);
        trace.received(new Trace.ProcessId(members.lowest(), 1), new QuorumTrace.Reported(ring, status, seq));
        return ring;
    }

    private static TreeMap<NodeId, Integer> votes(final String digits) {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        digits.chars().forEach(digit -> votes.put(NodeId.of(digit - '0'), 1));
        return votes;
    }
}
