/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.VerdictChanged;
import io.totemic.protocol.VoteChange;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.kit.SimulatedQuorumDevice;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Clusters with a quorum device. {@link Tenants} check throughout that no write is lost and no lock held twice. */
@Tag("full")
@Tag("virtual")
final class QuorumDeviceTest {
    private static final Duration A_WHILE = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofSeconds(45);
    private static final String ONE_VOTE = "device {\nmodel: net\nvotes: 1\n}";
    private static final String ALL_BUT_ONE = "device {\nmodel: net\n}";

    private SimulatedCluster cluster;
    private SimulatedQuorumDevice device;
    private Tenants tenants;

    @AfterEach
    void checkTenants() {
        assertThat(tenants.mistakes()).isEmpty();
    }

    private void begin(final SimulatedCluster simulated, final String options) {
        cluster = simulated;
        device = SimulatedQuorumDevice.of(cluster);
        tenants = new Tenants(cluster, "own");
        edit(cluster.all().size(), options);
        cluster.start()
                .runUntil("the nodes serve", () -> tenants.keys() > 2, LIMIT)
                .runFor(Duration.ofSeconds(1));
    }

    private void edit(final int nodes, final String options) {
        final String list = IntStream.rangeClosed(1, nodes)
                .mapToObj("node {\nnodeid: %1$d\nring0_addr: 127.0.0.%1$d\n}\n"::formatted)
                .collect(Collectors.joining());
        final ClusterConfig config = ClusterConfig.fromText(
                "totem {\nversion: 2\ncluster_name: shop\nsecauth: off\ntoken: 1000\ntoken_coefficient: 0\n}\n"
                        + "quorum {\nprovider: corosync_votequorum\n" + options + "\n}\nnodelist {\n" + list + "}\n");
        IntStream.rangeClosed(1, nodes).forEach(node -> cluster.host(node).edit(config));
    }

    private String reload(final int nodes, final String options) {
        edit(nodes, options);
        return cluster.await(NodeServices.of(cluster.totemic(1)).reload(), LIMIT)
                .toString();
    }

    private QuorumStatus status(final int node) {
        return cluster.await(cluster.totemic(node).quorum().status(), LIMIT);
    }

    private void expectVotes(final int total, final int expected) {
        final Duration end = cluster.now().plusSeconds(1);
        cluster.runUntil(() -> cluster.expectQuorate(1, 2).now().compareTo(end) > 0, LIMIT);
        cluster.all()
                .forEach(node -> assertThat(status(node.value()).verdict())
                        .returns(total, QuorumVerdict::totalVotes)
                        .returns(expected, QuorumVerdict::expectedVotes));
    }

    @SimulatedTest(nodes = 2, seeds = 2, totem = "quorum.device.votes: 1")
    void shouldKeepOneHalfQuorateButNotPrimary(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        expectVotes(3, 3);
        assertThat(cluster.await(cluster.totemic(1).quorum().whatIf(List.of(nodes(1), nodes(2))), LIMIT))
                .hasSize(2)
                .allMatch(part -> !part.atOnce().verdict().isQuorate()
                        && part.withDevice().orElseThrow().verdict().isQuorate());

        cluster.partition(nodes(1), nodes(2)).runFor(A_WHILE).expectQuorate(1).expectNotQuorate(2);

        assertThat(cluster.await(cluster.totemic(1).quorum().lease(), LIMIT).remaining())
                .isZero();
        final long keys = tenants.keys();
        device.disconnect(1);
        cluster.awaitQuorum(2, LIMIT).expectNotQuorate(1);
        assertThat(tenants.keys()).isEqualTo(keys);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNotLetEitherHalfGiveUpTheOther(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        cluster.partition(nodes(1), nodes(2)).runFor(A_WHILE);
        assertThat(reload(1, "")).contains("quorate only by the quorum device");

        device.disconnect(1);
        cluster.awaitQuorum(2, LIMIT);
        reload(1, "");
        cluster.runFor(A_WHILE).expectNotQuorate(1);
    }

    @SimulatedTest(nodes = 2, seeds = 3)
    void shouldReplaceTwoNodeAndGiveWayToItAgain(final SimulatedCluster simulated) {
        begin(simulated, "two_node: 1");
        reload(2, ONE_VOTE);
        expectVotes(3, 3);
        reload(2, "two_node: 1");
        expectVotes(2, 2);
        cluster.kill(1).runFor(A_WHILE).expectQuorate(2);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldAddAndRemoveADeviceForTheLastNode(final SimulatedCluster simulated) {
        begin(simulated, "");
        reload(3, ALL_BUT_ONE);
        expectVotes(5, 5);
        cluster.kill(1, 2).runFor(Duration.ofSeconds(15)).expectQuorate(3);
        cluster.start().awaitOneRing().runFor(A_WHILE);
        reload(3, "");
        expectVotes(3, 3);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldLoseTheVoteOfASilentDaemon(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        cluster.partition(nodes(1), nodes(2)).runFor(A_WHILE);
        device.freeze(1);
        cluster.runFor(Duration.ofSeconds(9))
                .expectQuorate(1)
                .runFor(Duration.ofSeconds(2))
                .expectNotQuorate(1, 2)
                .awaitQuorum(2, LIMIT);
    }

    @SimulatedTest(nodes = 2, seeds = 8)
    void shouldLetAnOperatorDecideWithoutTheDevice(final SimulatedCluster simulated) {
        begin(simulated, ALL_BUT_ONE);
        cluster.kill(1);
        edit(2, "");
        cluster.restart(2).runFor(A_WHILE).expectNotQuorate(2);
        cluster.await(cluster.totemic(2).quorum().setExpectedVotes(1), LIMIT);
        assertThat(cluster.runFor(A_WHILE)
                        .await(cluster.totemic(2).quorum().lease(), LIMIT)
                        .remaining())
                .isPositive();
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNameTheCommandThatGivesUpTheAbsentNode(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        cluster.kill(2).runFor(Duration.ofSeconds(15));

        assertThat(reload(1, ONE_VOTE)).contains("Refused", "run corosync-quorumtool -e 1");
        assertThat(setExpectedVotes(1, 9).toString()).contains("Refused", "run corosync-quorumtool -e 1");
        // Corosync takes this number, and it says nothing about the absent node.
        assertThat(setExpectedVotes(1, 2)).isInstanceOf(VoteChange.Made.class);
        assertThat(reload(1, ONE_VOTE)).contains("Refused", "run corosync-quorumtool -e 1");
        cluster.restart(1).runFor(A_WHILE);
        assertThat(tenants.complaintsOf(1)).contains("file is not in force", "run corosync-quorumtool -e 1");
    }

    @SimulatedTest(nodes = 2, seeds = 2)
    void shouldCountTheDeviceAgainWhenANodeThatWasGivenUpReturns(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        cluster.kill(2).runFor(Duration.ofSeconds(15));
        final VoteChange first = setExpectedVotes(1, 1);
        // The survivor forms a new ring, so that its tokens exceed those of the lost node.
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(List.of(first, setExpectedVotes(1, 1)))
                .containsOnly(new VoteChange.Made(new QuorumVerdict(QuorumVerdict.State.QUORATE, 1, 1, 1)));
        // corosync-qdevice ends if it is told of another number.
        assertThat(status(1).device().votes()).isOne();
        final long grants = tenants.grants();
        device.disconnect(1);
        cluster.runUntil("a lock is granted", () -> tenants.grants() > grants, LIMIT);

        device.heal();
        cluster.start(2).awaitOneRing().runFor(A_WHILE);

        expectVotes(3, 3);
        device.disconnect(1);
        cluster.partition(nodes(1), nodes(2))
                .awaitQuorum(2, LIMIT)
                .runFor(A_WHILE)
                .expectNotQuorate(1);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldRefuseToExpectFewerVotesThanArePresentWhileAllNodesAreThere(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);

        assertThat(setExpectedVotes(1, 2).toString()).contains("Refused").doesNotContain("off for good");
    }

    private VoteChange setExpectedVotes(final int node, final int votes) {
        return cluster.await(cluster.totemic(node).quorum().setExpectedVotes(votes), LIMIT);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldStillExpectTheDeviceOfANodeThatHasLeft(final SimulatedCluster simulated) {
        begin(simulated, "");
        edit(3, ALL_BUT_ONE);
        cluster.restart(1).runFor(A_WHILE);
        cluster.partition(nodes(1), nodes(2, 3))
                .runFor(A_WHILE)
                .expectQuorate(1)
                .expectNotQuorate(2, 3);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldNotReportAVoteThatWasWithdrawnDuringTheSynchronisation(final SimulatedCluster simulated) {
        begin(simulated, ONE_VOTE);
        device.freeze(2);
        cluster.partition(nodes(1, 2), nodes(3, 4)).runFor(Duration.ofSeconds(14));
        device.disconnect(1);
        final List<Boolean> decisions = decisionsOf(2);
        cluster.runFor(Duration.ofSeconds(25)).expectQuorate(3, 4);
        assertThat(decisions).containsOnly(false);
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldKeepQuorumWhenTheDeviceIsRemovedWhileANodeIsDown(final SimulatedCluster simulated) {
        begin(simulated, ALL_BUT_ONE);
        cluster.kill(3).runFor(Duration.ofSeconds(15));
        final List<Boolean> decisions = decisionsOf(1);
        reload(3, "");
        cluster.runFor(A_WHILE);
        assertThat(decisions).containsOnly(true);
        assertThat(status(1).verdict().expectedVotes()).isEqualTo(3);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLetAMajorityRemoveADeadDevice(final SimulatedCluster simulated) {
        begin(simulated, ALL_BUT_ONE);
        device.disconnect(1, 2);
        cluster.kill(3).runFor(A_WHILE).expectNotQuorate(1, 2);
        reload(3, "");
        cluster.runFor(A_WHILE).expectQuorate(1, 2);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldNotWaitForADeviceThatWasAddedToStoppedNodes(final SimulatedCluster simulated) {
        begin(simulated, "two_node: 1");
        device.freeze(1, 2);
        edit(2, ONE_VOTE);
        cluster.restart(1, 2).runFor(A_WHILE);
        expectVotes(2, 3);
    }

    private List<Boolean> decisionsOf(final int node) {
        final List<Boolean> decisions = new ArrayList<>();
        final ActorRef<VerdictChanged> listener = cluster.spawn(
                node,
                "listener",
                totemic -> Behaviors.receiveMessage(changed -> {
                    decisions.add(changed.verdict().isQuorate());
                    return Behaviors.same();
                }));
        cluster.totemic(node).quorum().subscribe(listener);
        return decisions;
    }
}
