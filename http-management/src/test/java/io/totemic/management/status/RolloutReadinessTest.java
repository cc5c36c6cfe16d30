/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.ClusterView;
import io.totemic.config.NodeConfig;
import io.totemic.management.PlayedNode;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RolloutReadinessTest {
    private static final NodeId SELF = NodeId.of(1);

    private final RolloutReadiness readiness = new RolloutReadiness();

    /** The view of node 1 when the first nodes of a cluster are on its ring. */
    private static ClusterView view(final int present, final int configured) {
        final List<NodeConfig> nodes = IntStream.rangeClosed(1, configured)
                .mapToObj(id -> new NodeConfig(NodeId.of(id), "k" + id, List.of("127.0.0." + id), 0, 1))
                .toList();
        final SortedMap<NodeId, Integer> votes = new TreeMap<>();
        nodes.subList(0, present).forEach(node -> votes.put(node.nodeId(), 1));
        final int quorum = configured / 2 + 1;
        final boolean isQuorate = present >= quorum;
        final ClusterView played = PlayedNode.view();
        final QuorumStatus status = new QuorumStatus(
                new QuorumVerdict(
                        isQuorate ? QuorumVerdict.State.QUORATE : QuorumVerdict.State.NOT_QUORATE,
                        configured,
                        present,
                        quorum),
                played.quorum().ringId(),
                NodeSet.copyOf(votes.keySet()),
                new QuorumExplanation(
                        isQuorate ? QuorumExplanation.Rule.MAJORITY : QuorumExplanation.Rule.BELOW_QUORUM,
                        SELF,
                        configured,
                        present,
                        quorum,
                        0,
                        votes,
                        null),
                List.of(),
                Set.of());
        return new ClusterView(nodes.get(0), nodes, played.membership(), status, played.tracker(), played.drops(), 0);
    }

    private String obstacle(final int present, final int configured) {
        return readiness.obstacle(view(present, configured), Set.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"1,1,true", "2,2,true", "1,3,false", "2,3,false", "3,3,true", "3,5,false", "4,5,true"})
    void shouldBecomeReadyWhenAnotherNodeMayStop(final int present, final int configured, final boolean isReady) {
        assertThat(obstacle(present, configured).isEmpty()).isEqualTo(isReady);
    }

    @Test
    void shouldStayReadyWhileTheNextRestartsButNotWithoutQuorum() {
        assertThat(obstacle(2, 3)).endsWith("absent: [3]");
        assertThat(obstacle(3, 3)).isEmpty();
        assertThat(obstacle(2, 3)).isEmpty();
        assertThat(obstacle(1, 3)).isEqualTo("the node has no quorum");
    }

    @Test
    void shouldWaitForTheStatesOfOthersAndWhileItIsSick() {
        assertThat(readiness.obstacle(view(3, 3), Set.of("totemic.map/orders"), List.of()))
                .contains("totemic.map/orders");
        assertThat(readiness.obstacle(view(3, 3), Set.of(), List.of(new SickNode(SELF, Symptom.DATA_LOST))))
                .isNotEmpty();
        assertThat(obstacle(2, 3)).isNotEmpty();
    }
}
