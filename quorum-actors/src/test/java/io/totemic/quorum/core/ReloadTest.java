/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static io.totemic.quorum.core.Clusters.node;
import static io.totemic.quorum.core.Clusters.range;
import static io.totemic.quorum.core.Clusters.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.QuorumExplanation.Rule;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.TieBreaker;
import io.totemic.protocol.VoteChange;
import io.totemic.quorum.core.QuorumMessage.Parameter;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Reloads of the configuration on running nodes, and conflicting changes. */
class ReloadTest {

    private static final TallyModes TWO_NODE = new TallyModes(true, true, false, TieBreaker.NONE, false, false);

    @Test
    void shouldExpectNodesThatWereAdded() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 3));
        for (int node = 1; node <= 3; node++) {
            assertThat(cluster.reload(settings(node, TallyModes.PLAIN, 1, 1, 1, 1, 1)))
                    .isEmpty();
        }

        assertThat(verdict(cluster, 2)).isEqualTo("QUORATE 5/3/3");
        cluster.crash(node(3));
        assertThat(verdict(cluster, 2)).isEqualTo("NOT_QUORATE 5/2/3");
    }

    @Test
    void shouldNotExpectNodesThatWereRemoved() {
        final IdealCluster cluster = Clusters.of(5, TallyModes.PLAIN);
        cluster.start(range(1, 3));
        for (int node = 1; node <= 3; node++) {
            cluster.reload(settings(node, TallyModes.PLAIN, 1, 1, 1));
        }

        cluster.crash(node(3));
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 3/2/2");
    }

    @Test
    void shouldChangeNothingUntilAllMembersHaveReloaded() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 3));
        cluster.reload(settings(2, TallyModes.PLAIN, 1, 1, 1, 1, 1));
        cluster.reload(settings(3, TallyModes.PLAIN, 1, 1, 1, 1, 1));
        for (int node = 1; node <= 3; node++) {
            assertThat(verdict(cluster, node)).isEqualTo("QUORATE 3/3/2");
        }

        cluster.reload(settings(1, TallyModes.PLAIN, 1, 1, 1, 1, 1));
        for (int node = 1; node <= 3; node++) {
            assertThat(verdict(cluster, node)).isEqualTo("QUORATE 5/3/3");
        }
    }

    /** Its new file names two new nodes, with which it would have a majority that the others do not know of. */
    @Test
    void shouldNotCountByAFileThatTheRingHasNotAgreedOn() {
        final IdealCluster cluster = Clusters.of(5, TallyModes.PLAIN);
        for (int node = 1; node <= 3; node++) {
            cluster.edit(settings(node, TallyModes.PLAIN, 1, 1, 1));
        }
        cluster.start(range(1, 3));
        cluster.crash(node(3));
        cluster.edit(settings(3, TallyModes.PLAIN, 1, 1, 1, 1, 1));
        cluster.partition(List.of(range(1, 2), range(3, 5)));
        cluster.start(range(3, 5));

        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 3/2/2");
        assertThat(verdict(cluster, 4)).isEqualTo("NOT_QUORATE 3/1/2");

        cluster.partition(List.of(range(1, 5)));
        assertThat(verdict(cluster, 5)).isEqualTo("QUORATE 3/3/2");
    }

    @Test
    void shouldTellANodeThatWasAwayWhatTheOthersHaveAgreedOn() {
        final IdealCluster cluster = Clusters.of(5, TallyModes.PLAIN);
        cluster.start(range(1, 5));
        cluster.partition(List.of(range(1, 3), range(4, 5)));
        for (int node = 1; node <= 3; node++) {
            cluster.reload(settings(node, TallyModes.PLAIN, 3, 1, 1, 1, 1));
        }
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 7/5/4");
        cluster.partition(List.of(range(1, 1), range(2, 5)));

        assertThat(verdict(cluster, 1)).isEqualTo("NOT_QUORATE 7/3/4");
        assertThat(verdict(cluster, 5)).isEqualTo("QUORATE 7/4/4");
    }

    @Test
    void shouldFollowFilesThatWereEditedWhileAllNodesWereStopped() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 3));
        for (int node = 1; node <= 3; node++) {
            cluster.crash(node(node));
            cluster.edit(settings(node, TallyModes.PLAIN, 5, 1, 1));
        }
        cluster.start(range(1, 1));
        assertThat(verdict(cluster, 1)).isEqualTo("NOT_QUORATE 3/1/2");

        cluster.start(range(2, 3));
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 7/7/4");
    }

    /** Nodes 3, 4 and 5 are gone for good. */
    @Test
    void shouldFollowTheFileOnceAnOperatorHasLoweredTheExpectedVotes() {
        final IdealCluster cluster = Clusters.of(5, TallyModes.PLAIN);
        cluster.start(range(1, 5));
        for (int node = 1; node <= 5; node++) {
            cluster.crash(node(node));
            cluster.edit(settings(node, TallyModes.PLAIN, 1, 1));
        }
        cluster.start(range(1, 2));
        assertThat(verdict(cluster, 1)).isEqualTo("NOT_QUORATE 5/2/3");

        cluster.request(node(1), Parameter.EXPECTED_VOTES, null, 2);
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 2/2/2");
        cluster.crash(node(2));
        cluster.start(node(2));
        assertThat(verdict(cluster, 2)).isEqualTo("QUORATE 2/2/2");
    }

    @Test
    void shouldRefuseToRemoveAMemberOrToChangeWithoutQuorumAndNameTheRule() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 2));

        assertThat(cluster.refusalOf(settings(1, TallyModes.PLAIN, 1, 1, 1, 1, 1)))
                .as("the change waits until the added nodes have started")
                .isEmpty();
        assertThat(cluster.refusalOf(settings(1, TallyModes.PLAIN, 1)).orElseThrow())
                .isEqualTo("nodes 2 are members of the ring: stop them before you remove them");
        assertThat(cluster.refusalOf(settings(1, TallyModes.PLAIN, 1, 1))).isEmpty();
        cluster.crash(node(2));
        assertThat(cluster.refusalOf(settings(1, TallyModes.PLAIN, 1)).orElseThrow())
                .startsWith("nodes and votes can only change with quorum, and 1 of 3 votes are present");
    }

    @Test
    void shouldFollowVotesAndTwoNode() {
        final IdealCluster cluster = Clusters.of(2, TWO_NODE);
        cluster.start(range(1, 2));
        for (int node = 1; node <= 2; node++) {
            cluster.reload(settings(node, TallyModes.PLAIN, 2, 1));
        }
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 3/3/2");

        cluster.partition(List.of(range(1, 1), range(2, 2)));
        assertThat(verdict(cluster, 1)).isEqualTo("QUORATE 3/2/2");
        assertThat(verdict(cluster, 2)).isEqualTo("NOT_QUORATE 3/1/2");
    }

    @Test
    void shouldRefuseAnotherProvider() {
        final RingTally tally = new RingTally(settings(1, TallyModes.PLAIN, 1), Clusters.remembering(Optional.empty()));
        final VoteQuorumSettings without = new VoteQuorumSettings(
                node(1),
                false,
                settings(1, TallyModes.PLAIN, 1).votes(),
                1,
                TallyModes.PLAIN,
                false,
                0,
                Optional.empty(),
                0);

        assertThat(tally.onSettings(without, new Effects<>()).orElseThrow()).contains("provider cannot be changed");
    }

    /** Each change is valid when it is requested, but the second one no longer is when it is delivered. */
    @Test
    void shouldJudgeAChangeAgainWhereItIsOrdered() {
        final IdealCluster cluster = Clusters.of(3, TallyModes.PLAIN);
        cluster.start(range(1, 3));
        final List<VoteChange> answers = cluster.requestTogether(
                List.of(node(1), node(2)), Parameter.NODE_VOTES, List.of(node(1), node(2)), List.of(0, 0));

        assertThat(answers.get(0)).isInstanceOf(VoteChange.Made.class);
        assertThat(answers.get(1)).isInstanceOf(VoteChange.Refused.class);
        assertThat(verdict(cluster, 3)).isEqualTo("QUORATE 3/2/2");
    }

    @Test
    void shouldAlwaysBeQuorateWithoutAProvider() {
        final IdealCluster cluster = Clusters.of(
                TallyModes.PLAIN,
                each -> new VoteQuorumSettings(
                        each.self(), false, each.votes(), 3, each.modes(), false, 0, Optional.empty(), 0),
                1,
                1,
                1);
        cluster.start(range(1, 1));

        assertThat(cluster.verdict(node(1)).isQuorate()).isTrue();
        assertThat(cluster.status(node(1)).explanation().rule()).isEqualTo(Rule.NO_PROVIDER);
        assertThat(cluster.request(node(1), Parameter.EXPECTED_VOTES, null, 1))
                .isEqualTo(new VoteChange.Refused("quorum.provider is not set"));
    }

    private static String verdict(final IdealCluster cluster, final int node) {
        final QuorumVerdict verdict = cluster.verdict(node(node));
        return verdict.state() + " " + verdict.expectedVotes() + "/" + verdict.totalVotes() + "/" + verdict.quorum();
    }
}
