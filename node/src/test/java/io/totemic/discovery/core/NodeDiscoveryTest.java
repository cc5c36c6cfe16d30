/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict.State;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Answers of DNS, and the nodelist that follows from them. */
class NodeDiscoveryTest {

    private final NodeDiscovery lowest = new NodeDiscovery(NodeId.of(1), 3);

    private static NodeSet nodes(final int... ids) {
        NodeSet nodes = NodeSet.EMPTY;
        for (final int id : ids) {
            nodes = nodes.plus(NodeId.of(id));
        }
        return nodes;
    }

    private static SortedMap<NodeId, String> dns(final int... ids) {
        final TreeMap<NodeId, String> answer = new TreeMap<>();
        nodes(ids).forEach(node -> answer.put(node, "10.0.0." + node));
        return answer;
    }

    /** {@code "1 2 3:0"}: nodes 1 and 2 with a vote each, node 3 without. */
    private static SortedMap<NodeId, ListedNode> list(final String text) {
        final TreeMap<NodeId, ListedNode> nodes = new TreeMap<>();
        for (final String word : text.split(" ", -1)) {
            final String[] parts = word.split(":", -1);
            nodes.put(
                    NodeId.of(Integer.parseInt(parts[0])),
                    new ListedNode("10.0.0." + parts[0], parts.length == 1 ? 1 : Integer.parseInt(parts[1])));
        }
        return nodes;
    }

    private static ClusterState quorate(final String configured, final int... members) {
        return new ClusterState(list(configured), nodes(members), State.QUORATE, true);
    }

    private static Optional<NodelistChange> proposal(final String nodes) {
        return Optional.of(new NodelistChange(list(nodes), true));
    }

    @Test
    void shouldWaitBeforeItsFirstStartUntilEnoughNodesAreListed() {
        assertThat(lowest.canStart(dns(1, 2), false)).isFalse();
        assertThat(lowest.canStart(dns(2, 3, 4), false)).isFalse();
        assertThat(lowest.canStart(dns(1, 2, 3), false)).isTrue();
        assertThat(lowest.canStart(dns(1), true)).isTrue();
        assertThat(lowest.canStart(dns(2), true)).isFalse();
    }

    @Test
    void shouldListNewNodesAtOnceAndGiveThemAVoteWhenTheyAreMembers() {
        assertThat(lowest.onAnswer(dns(1, 2, 3, 4), quorate("1 2 3", 1, 2, 3))).isEqualTo(proposal("1 2 3 4:0"));
        assertThat(lowest.onAnswer(dns(1, 2, 3, 4), quorate("1 2 3 4:0", 1, 2, 3)))
                .isEmpty();
        assertThat(lowest.onAnswer(dns(1, 2, 3, 4), quorate("1 2 3 4:0", 1, 2, 3, 4)))
                .isEqualTo(proposal("1 2 3 4"));
    }

    @Test
    void shouldRemoveANodeAfterTwoAnswersWithoutItWhenItHasLeft() {
        assertThat(lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2))).isEmpty();
        assertThat(lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2, 3))).isEmpty();
        assertThat(lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2))).isEqualTo(proposal("1 2"));
    }

    @Test
    void shouldKeepANodeThatIsMissingInOneAnswer() {
        lowest.onAnswer(dns(1, 2, 3), quorate("1 2 3", 1, 2));

        assertThat(lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2))).isEmpty();
        assertThat(lowest.onAnswer(dns(1, 2, 3), quorate("1 2 3", 1, 2))).isEmpty();
    }

    @Test
    void shouldChangeNothingForAnEmptyAnswer() {
        lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2));

        assertThat(lowest.onAnswer(Collections.emptySortedMap(), quorate("1 2 3", 1, 2)))
                .isEmpty();
        assertThat(lowest.onAnswer(dns(1, 2), quorate("1 2 3", 1, 2))).isEqualTo(proposal("1 2"));
    }

    @Test
    void shouldGiveANodeItsNewAddressWhenItIsNotAMember() {
        final SortedMap<NodeId, String> moved = dns(1, 2, 3);
        moved.put(NodeId.of(3), "10.0.0.33");
        lowest.onAnswer(moved, quorate("1 2 3", 1, 2, 3));

        assertThat(lowest.onAnswer(moved, quorate("1 2 3", 1, 2, 3))).isEmpty();
        final SortedMap<NodeId, ListedNode> expected = list("1 2 3");
        expected.put(NodeId.of(3), new ListedNode("10.0.0.33", 1));
        assertThat(lowest.onAnswer(moved, quorate("1 2 3", 1, 2)))
                .isEqualTo(Optional.of(new NodelistChange(expected, true)));
    }

    @Test
    void shouldProposeItsFirstNodelistSoThatAllAgreeOnIt() {
        final ClusterState first = new ClusterState(list("1 2 3"), nodes(1, 2, 3), State.QUORATE, false);

        assertThat(lowest.onAnswer(dns(1, 2, 3), first)).isEqualTo(proposal("1 2 3"));
    }

    @Test
    void shouldLeaveTheProposalToTheLowestMemberUnlessNothingHappens() {
        final NodeDiscovery second = new NodeDiscovery(NodeId.of(2), 3);
        final ClusterState cluster = quorate("1 2 3", 1, 2, 3);

        assertThat(second.onAnswer(dns(1, 2, 3, 4), cluster)).isEmpty();
        assertThat(second.onAnswer(dns(1, 2, 3, 4), cluster)).isEmpty();
        assertThat(second.onAnswer(dns(1, 2, 3, 4), cluster)).isEqualTo(proposal("1 2 3 4:0"));
    }

    @Test
    void shouldRepeatWhatIsRefusedEverMoreRarely() {
        final ClusterState cluster = quorate("1 2 3", 1, 2, 3);
        final StringBuilder proposed = new StringBuilder();
        for (int i = 0; i < 12; i++) {
            final boolean isProposed = lowest.onAnswer(dns(1, 2, 3, 4), cluster).isPresent();
            proposed.append(isProposed ? 'P' : '.');
            if (isProposed) {
                lowest.onRefused();
            }
        }

        assertThat(proposed).hasToString("P.P...P.....");
    }

    @Test
    void shouldFollowDnsAloneWithoutQuorum() {
        final ClusterState alone = new ClusterState(list("1 2 3"), nodes(1), State.NOT_QUORATE, true);

        assertThat(lowest.onAnswer(dns(1, 2, 4), alone))
                .isEqualTo(Optional.of(new NodelistChange(list("1 2 4:0"), false)));
        assertThat(lowest.onAnswer(dns(1, 2, 3), alone)).isEmpty();
    }

    @Test
    void shouldWaitWhileARingIsFormed() {
        final ClusterState forming = new ClusterState(list("1 2 3"), nodes(1, 2, 3), State.PENDING, true);

        assertThat(lowest.onAnswer(dns(1, 2, 3, 4), forming)).isEmpty();
    }

    @Test
    void shouldTakeIdsFromHostsAndAddresses() {
        assertThat(NodeIds.ofHost("totemic-0.totemic.default.svc.cluster.local."))
                .contains(NodeId.of(1));
        assertThat(NodeIds.ofHost("db2-rack7-12")).contains(NodeId.of(13));
        assertThat(NodeIds.ofHost("totemic.zone-3")).isEmpty();
        assertThat(NodeIds.ofAddress(new byte[] {(byte) 192, (byte) 168, 0, 1})).isEqualTo(NodeId.of(0xC0A8_0001L));
    }
}
