/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.numbers;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.TotemicClient;
import io.totemic.config.ClusterConfig;
import io.totemic.lock.Election;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tokens and revisions exceed those of nodes that are lost, and those of any earlier time on the same ring. */
@Tag("full")
@Tag("virtual")
final class GrowingTokensTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");
    private static final Seeds TWO =
            Seeds.ofNodes(2).count(1).totem("quorum.two_node", "1").totem("quorum.wait_for_all", "0");

    @SuppressWarnings("InlineFormatString") // the text is too long to stand in its call
    private static final String ONLY_NODE_THREE = """
            totem {
              version: 2
              cluster_name: %s
              secauth: off
            }
            quorum {
              provider: corosync_votequorum
            }
            nodelist {
              node {
                nodeid: 3
                ring0_addr: 127.0.0.3
              }
            }
            """;

    private static Place grant(final SimulatedCluster cluster, final Locks locks) {
        final Locks.Held held =
                (Locks.Held) cluster.await(locks.acquire("report", LockTable.Mode.EXCLUSIVE, LONG), LONG);
        cluster.await(held.release(), LONG);
        return held.token();
    }

    private static void giveHosts(final SimulatedCluster cluster) {
        cluster.all().forEach(node -> cluster.host(node.value()));
    }

    /** A restart takes the ring of nodes 1 and 2 far ahead of all that node 3 has seen. */
    private static void leaveNodeThreeBehind(final SimulatedCluster cluster) {
        cluster.partition(nodes(1, 2), nodes(3)).runFor(Duration.ofSeconds(5));
        cluster.kill(2).runFor(Duration.ofSeconds(1)).start(2);
    }

    private static void expectGreaterTokenAfter(final Consumer<SimulatedCluster> givingUp) {
        THREE.check(cluster -> {
            giveHosts(cluster);
            final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "locks"));
            grant(cluster.start(), locks.on(3));
            leaveNodeThreeBehind(cluster);
            final Place ofLost = grant(cluster, locks.on(2));

            givingUp.accept(cluster.crash(1, 2).runFor(Duration.ofSeconds(10)));

            assertThat(grant(cluster, locks.on(3))).isGreaterThan(ofLost);
        });
    }

    @Test
    void shouldGrantGreaterTokenAfterTheExpectedVotesWereLowered() {
        expectGreaterTokenAfter(
                cluster -> cluster.await(cluster.totemic(3).quorum().setExpectedVotes(1), LONG));
    }

    @Test
    void shouldGrantGreaterTokenAfterTheSurvivorWasGivenMoreVotes() {
        expectGreaterTokenAfter(
                cluster -> cluster.await(cluster.totemic(3).quorum().setVotes(NodeId.of(3), 3), LONG));
    }

    /** Nodes 1 and 2 forget the votes in a restart. As in Corosync, two parts are then quorate, which P1 reports. */
    @Test
    void shouldGrantOnlyOnceBesideANodeThatWasGivenMostVotesByHand() {
        assertThatThrownBy(() -> THREE.check(GrowingTokensTest::splitAfterVotesByHand))
                .hasMessageContaining("P1 PrimaryUniqueness")
                .hasMessageNotContaining("P6 LeaseExclusion");
    }

    private static void splitAfterVotesByHand(final SimulatedCluster cluster) {
        giveHosts(cluster);
        final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "locks"));
        grant(cluster.start(), locks.on(3));
        cluster.await(cluster.totemic(1).quorum().setVotes(NodeId.of(3), 3), LONG);

        leaveNodeThreeBehind(cluster);
        grant(cluster, locks.on(2));

        cluster.expectQuorate(3);
        assertThat(cluster.await(locks.on(3).acquire("report", LockTable.Mode.EXCLUSIVE, Duration.ZERO), LONG))
                .isInstanceOf(Locks.NotHeld.class);
        assertThat(cluster.await(cluster.totemic(3).quorum().status(), LONG).notices())
                .anyMatch(notice -> notice.startsWith("Votes were set by hand"));
    }

    @Test
    void shouldGrantAgainWhenTheNodeWithMostVotesGivesUpTheOthers() {
        THREE.check(cluster -> {
            giveHosts(cluster);
            final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "locks"));
            final Place before = grant(cluster.start(), locks.on(3));
            cluster.await(cluster.totemic(1).quorum().setVotes(NodeId.of(3), 3), LONG);

            cluster.crash(1, 2).runFor(Duration.ofSeconds(10));
            cluster.await(cluster.totemic(3).quorum().setExpectedVotes(3), LONG);

            assertThat(grant(cluster, locks.on(3))).isGreaterThan(before);
        });
    }

    @Test
    void shouldKeepTheRingOfSurvivorsUntilTheyOpenAReplicatedState() {
        THREE.check(cluster -> {
            giveHosts(cluster);
            final Locks ofFirst = Locks.open(cluster.start().awaitOneRing().totemic(1), "locks");
            leaveNodeThreeBehind(cluster);
            final Place ofLost = grant(cluster, ofFirst);
            final RingId before = cluster.view(3).ringId();

            cluster.crash(1, 2).await(cluster.totemic(3).quorum().setExpectedVotes(1), LONG);

            assertThat(cluster.runFor(Duration.ofSeconds(5)).view(3).ringId()).isEqualTo(before);
            assertThat(grant(cluster, Locks.open(cluster.totemic(3), "locks"))).isGreaterThan(ofLost);
        });
    }

    @Test
    void shouldGrantGreaterTokenIfASurvivorWithSequencesOfCorosyncRestartsBeforeItOpensAState() {
        THREE.check(cluster -> {
            cluster.all().forEach(node -> cluster.host(node.value()).inheritRingSeq(40));
            cluster.start().awaitOneRing();
            // Each restart skips some hundred sequences, so the lost nodes need more restarts than the survivor.
            for (int restarts = 0; restarts < 3; restarts++) {
                leaveNodeThreeBehind(cluster);
            }
            final Place ofLost = grant(cluster.awaitRing(LONG, 1, 2), Locks.open(cluster.totemic(1), "locks"));
            cluster.crash(1, 2).await(cluster.totemic(3).quorum().setExpectedVotes(1), LONG);
            cluster.host(3)
                    .edit(ClusterConfig.fromText(ONLY_NODE_THREE.formatted(
                            cluster.host(3).config().totem().clusterName())));
            cluster.await(NodeServices.of(cluster.totemic(3)).reload(), LONG);

            cluster.runFor(Duration.ofSeconds(5)).kill(3).start(3).awaitRing(LONG, 3);

            assertThat(cluster.view(3).ringId().seq()).isLessThan(RingCalendar.FIRST_SEQUENCE_BY_CLOCK);
            assertThat(grant(cluster, Locks.open(cluster.totemic(3), "locks"))).isGreaterThan(ofLost);
        });
    }

    @Test
    void shouldGiveGreaterRevisionWhenBothSidesOfTwoNodesAreForcedInTurn() {
        TWO.check(cluster -> {
            giveHosts(cluster);
            final ServicePerNode<ReplicatedMap<String, String>> maps = cluster.openOnEach(
                    node -> ReplicatedMap.open(node, "names", MapSettings.ofInMemory(String.class, String.class)));
            cluster.start().await(maps.on(1).put("key", "shared"), LONG);
            cluster.partition(nodes(1), nodes(2)).runFor(Duration.ofSeconds(20));
            cluster.kill(1).runFor(Duration.ofSeconds(1)).start(1).runFor(Duration.ofSeconds(20));
            cluster.await(cluster.totemic(1).replicas().forceRecovery("totemic.map/names"), LONG);
            final Place ofLost =
                    cluster.runFor(Duration.ofSeconds(1)).await(maps.on(1).put("key", "first"), LONG);

            cluster.crash(1).runFor(Duration.ofSeconds(1));
            cluster.await(cluster.totemic(2).replicas().forceRecovery("totemic.map/names"), LONG);

            assertThat(cluster.runFor(Duration.ofSeconds(1)).await(maps.on(2).put("key", "second"), LONG))
                    .isGreaterThan(ofLost);
        });
    }

    private static Place leadOnce(final SimulatedCluster cluster, final TotemicClient client) {
        try (Election election = client.election("report")) {
            cluster.runUntil(election::isLeader, LONG);
            return election.token().orElseThrow();
        }
    }

    /** Keepers close an election that nobody has used for five minutes, so the second one is a new life. */
    @Test
    void shouldGrantGreaterTokenAfterTheSeqsOfARingHaveRunOut() {
        THREE.check(cluster -> {
            final int framesLeft = 300;
            cluster.beginRingsBehind(-framesLeft).keepOn(1, 2, 3).start().awaitOneRing();
            final TotemicClient client = cluster.client(1).totemic();
            final Place early = leadOnce(cluster, client);
            final SharedMap<String, String> map = client.map("visits", String.class, String.class);
            for (int i = 0; i < framesLeft; i++) {
                cluster.await(map.put("home", ""), LONG);
            }

            assertThat(leadOnce(cluster.runFor(Duration.ofMinutes(6)), client)).isGreaterThan(early);
        });
    }
}
