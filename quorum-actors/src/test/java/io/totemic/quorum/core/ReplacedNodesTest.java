/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static io.totemic.quorum.core.Clusters.node;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.TieBreaker;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that leave nodes out, and the operator's word that those are gone. */
final class ReplacedNodesTest {
    private static final long SECOND_NS = 1_000_000_000L;

    private static VoteQuorumSettings file(final int self, final String digits, final String options) {
        final List<String> words = List.of(options.split(" ", -1));
        final TieBreaker tieBreaker = words.contains("lowest")
                ? TieBreaker.LOWEST
                : words.contains("highest") ? TieBreaker.HIGHEST : TieBreaker.NONE;
        final Roster roster = RingTable.roster(digits);
        return new VoteQuorumSettings(
                node(self),
                true,
                roster.votes(),
                roster.expectedVotes(),
                new TallyModes(
                        words.contains("two"),
                        words.contains("wait"),
                        words.contains("last"),
                        tieBreaker,
                        false,
                        false),
                false,
                SECOND_NS,
                words.contains("device")
                        ? Optional.of(new DeviceSettings(
                                words.contains("lms") ? digits.length() - 1 : 1, SECOND_NS, SECOND_NS))
                        : Optional.empty(),
                0);
    }

    /** Node 2 has stored the first nodes, and starts with the second ones. The last column is the N of {@code -e N}. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            12,    23,    two wait,      false,
            12,    2,     two wait,      false, 1
            12,    23,    two wait,      true,  1
            12,    23,    device,        false, 1
            23,    24,    device,        false, 1
            12,    2,     device,        false, 1
            1234,  2345,  device wait,   true,
            123,   234,   wait,          true,
            123,   234,   wait last,     false, 2
            123,   234,   wait lowest,   false, 2
            12,    23,    wait highest,  true,
            12,    23,    wait lowest,   false, 1
            2345,  2367,  wait lowest,   false, 2
            123,   245,   plain,         false,
            123,   245,   plain,         true,  1
            123,   12345, plain,         true,
            """)
    void shouldForeseeWhetherTheFileWillCount(
            final String before, final String after, final String options, final boolean hasData, final Integer votes) {
        final RosterRecord stored = new RosterRecord(
                1, file(2, before, options).roster(), Optional.empty(), new Identity(new ClusterId(7), 4, true, false));

        final Optional<String> obstacle = StartRehearsal.obstacle(file(2, after, options), stored, hasData);

        if (votes == null) {
            assertThat(obstacle).isEmpty();
        } else {
            assertThat(obstacle.orElseThrow()).contains("run corosync-quorumtool -e " + votes + " ");
        }
    }

    private static IdealCluster withoutNodeOne(final String options) {
        final TreeMap<NodeId, VoteQuorumSettings> files = new TreeMap<>();
        Clusters.range(1, 2).forEach(node -> files.put(node, file(node.value(), "12", options)));
        final IdealCluster cluster = new IdealCluster(files);
        cluster.start(Clusters.range(1, 2));
        cluster.crash(node(1));
        return cluster;
    }

    @Test
    void shouldNotWaitForANodeThatTheFilesHaveReplaced() {
        final IdealCluster cluster = withoutNodeOne("two wait");
        cluster.edit(file(2, "23", "two wait"));
        cluster.edit(file(3, "23", "two wait"));
        cluster.partition(List.of(Clusters.range(2, 3)));
        cluster.start(Clusters.range(2, 3));

        assertThat(cluster.verdict(node(2)).isQuorate()).isTrue();
        assertThat(cluster.status(node(2)).roster().nodes()).isEqualTo(Clusters.range(2, 3));
    }

    /** Node 2 was fenced by node 1, and restarts with the file from before node 1 was added. */
    @Test
    void shouldKeepWaitingForAllWithAFileOfThisNodeAlone() {
        final IdealCluster cluster = withoutNodeOne("two wait");
        cluster.edit(file(2, "2", "plain"));
        cluster.start(node(2));

        assertThat(cluster.verdict(node(2)).isQuorate()).isFalse();
    }

    @Test
    void shouldNotGiveUpFurtherNodesWhenOneRestartsInASplit() {
        final TreeMap<NodeId, VoteQuorumSettings> files = new TreeMap<>();
        Clusters.range(1, 5).forEach(node -> files.put(node, file(node.value(), "12345", "device lms")));
        final IdealCluster cluster = new IdealCluster(files);
        cluster.start(Clusters.range(1, 5));
        cluster.crash(node(5));
        cluster.request(node(1), QuorumMessage.Parameter.EXPECTED_VOTES, null, 4);
        assertThat(cluster.verdict(node(1)).isQuorate()).isTrue();

        cluster.partition(List.of(Clusters.range(1, 2), Clusters.range(3, 4)));
        for (final NodeId restarted : NodeSet.of(node(2), node(4))) {
            cluster.crash(restarted);
            cluster.start(restarted);
        }
        Clusters.range(1, 4)
                .forEach(node -> assertThat(cluster.verdict(node).isQuorate()).isFalse());

        cluster.partition(List.of(Clusters.range(1, 4)));
        assertThat(cluster.verdict(node(1)).isQuorate()).isTrue();
    }

    @Test
    void shouldLimitTheDeviceWhenTheAbsentNodeIsGivenUpAndRepeatThatOnTheNextRing() {
        final IdealCluster cluster = withoutNodeOne("device");
        assertThat(cluster.verdict(node(2)).isQuorate()).isFalse();

        cluster.request(node(2), QuorumMessage.Parameter.EXPECTED_VOTES, null, 1);
        assertThat(cluster.verdict(node(2)).isQuorate()).isTrue();

        cluster.edit(file(3, "23", "device"));
        cluster.partition(List.of(Clusters.range(2, 3)));
        cluster.start(node(3));
        assertThat(cluster.verdict(node(2)))
                .isEqualTo(cluster.verdict(node(3)))
                .matches(verdict -> verdict.isQuorate());
    }

    /** Nodes 3 and 4 have won the tie. Of the other half, only node 5 runs. */
    private static IdealCluster afterALostTie() {
        final TreeMap<NodeId, VoteQuorumSettings> files = new TreeMap<>();
        Clusters.range(3, 6).forEach(node -> files.put(node, file(node.value(), "3456", "lowest")));
        final IdealCluster cluster = new IdealCluster(files);
        cluster.start(Clusters.range(3, 6));
        cluster.partition(List.of(Clusters.range(3, 4), Clusters.range(5, 6).plus(node(2))));
        cluster.crash(node(6));
        assertThat(cluster.verdict(node(3)).isQuorate()).isTrue();
        return cluster;
    }

    /** Seed 675706937600 of "replacements". By its own file, node 2 is the lowest of a majority with node 5. */
    @Test
    void shouldNotLetANewNodeBecomeTheTieBreaker() {
        final IdealCluster cluster = afterALostTie();
        cluster.crash(node(5));
        for (final int each : List.of(2, 5, 6)) {
            cluster.edit(file(each, "256", "plain"));
            cluster.start(node(each));
        }

        assertThat(cluster.verdict(node(5)).isQuorate()).isFalse();
    }

    @Test
    void shouldNotLetAHostBreakATieBecauseItHasRunAlone() {
        final IdealCluster cluster = afterALostTie();
        cluster.partition(List.of(Clusters.range(3, 4), Clusters.range(5, 5), Clusters.range(6, 6)));
        cluster.loseDisk(node(6));
        cluster.edit(file(6, "6", "plain"));
        cluster.start(node(6));
        cluster.edit(file(6, "3456", "lowest"));
        cluster.crash(node(6));
        cluster.start(node(6));
        cluster.partition(List.of(Clusters.range(3, 4), Clusters.range(5, 6)));

        assertThat(cluster.verdict(node(5)).isQuorate()).isFalse();
    }
}
