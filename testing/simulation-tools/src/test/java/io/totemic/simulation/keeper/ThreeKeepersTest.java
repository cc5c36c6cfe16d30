/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.keeper;

import static io.totemic.simulation.keeper.KeptCluster.A_WHILE;
import static io.totemic.simulation.keeper.KeptCluster.MAP;
import static io.totemic.simulation.keeper.KeptCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.Replicas;
import io.totemic.client.TotemicClient;
import io.totemic.keeper.Keeper;
import io.totemic.lock.Election;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Three keepers, which open states for clients. */
@Tag("full")
@Tag("virtual")
final class ThreeKeepersTest {

    private static final String TABLE = "totemic.locks/totemic.leader/it";

    @SimulatedTest(seeds = 3)
    void shouldCreateADurableMapAndFindItOnDiskWhateverItsName(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 1, 2, 3);
        final String group = "totemic.map/" + (cluster.seed() == 1 ? "it" : "größe: a_b/c");
        assertThat(kept.keeper(2).keep(group)).isEmpty();
        assertThat(kept.keeper(2).keep(group)).isEmpty();

        cluster.runFor(SOON).crash(1, 2, 3).start(1, 3);
        assertThat(kept.isReady(1)).isFalse();
        cluster.runFor(A_WHILE);

        assertThat(kept.replica(1).status()).isEqualTo(new Replicas.Status(group, true, ""));
        assertThat(kept.replica(1).isDurable()).contains(true);
        assertThat(kept.replica(1).hasOnlyKeepers()).isTrue();
    }

    /**
     * The member stands for a replica that is still erasing a destroyed map. In the rollouts of seed 771977727811, a
     * restarted node followed such a replica, and an empty map came back.
     */
    @SimulatedTest(seeds = 4)
    void shouldCreateAMapThatTheyFollowOnlyIfAClientAsksForIt(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 1, 2, 3);
        final var member = cluster.await(cluster.totemic(1).joinBytes(MAP, events -> {}, Runnable::run, 0), SOON);
        cluster.runFor(SOON);
        assertThat(kept.replica(2).status().isServing()).isFalse();
        final boolean isAsked = cluster.seed() % 2 == 0;
        if (isAsked) {
            kept.keeper(2).keep(MAP);
        }

        member.leave();
        cluster.runFor(A_WHILE);

        for (final int node : List.of(1, 2, 3)) {
            assertThat(kept.replicas(node)).hasSize(isAsked ? 1 : 0);
            assertThat(kept.files(node)).hasSize(isAsked ? 1 : 0);
        }
    }

    @SimulatedTest(seeds = 2)
    void shouldBeginAnElectionButNoMapWhileOneIsDown(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 1, 2, 3);
        cluster.kill(3);
        kept.keeper(1).keep(TABLE);
        kept.keeper(1).keep(MAP);

        cluster.runFor(A_WHILE);

        assertThat(kept.replicas(2).get(0).status().reason()).isEmpty();
        assertThat(kept.replicas(2).get(1).status().reason()).contains("it is new", "node 3 has not joined");
        assertThat(List.of(1, 2)).allMatch(kept::isReady);
        cluster.start(3).runFor(A_WHILE);
        assertThat(kept.replicas(3))
                .hasSize(2)
                .allMatch(replica -> replica.status().reason().isEmpty());
    }

    @SimulatedTest(seeds = 2)
    void shouldCloseAnUnusedTableTogetherAndOpenItAgain(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 1, 2, 3);
        kept.keeper(1).keep(TABLE);
        cluster.runFor(Duration.ofMinutes(2)).restart(2).runFor(Duration.ofMinutes(4));
        assertThat(List.of(1, 2, 3)).allMatch(node -> kept.reason(node).isEmpty());

        cluster.runFor(Duration.ofMinutes(3));
        assertThat(List.of(1, 2, 3)).allMatch(node -> kept.replicas(node).isEmpty());

        kept.keeper(3).keep(TABLE);
        cluster.runFor(SOON);
        assertThat(List.of(1, 2, 3)).allMatch(node -> kept.reason(node).isEmpty());
    }

    @SimulatedTest(seeds = 1)
    void shouldRefuseWhatItCannotKeep(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster, 1, 2, 3);
        cluster.kill(2, 3);
        kept.budget(1, 8);
        final Keeper keeper = kept.keeper(1);

        assertThat(keeper.keep("orders"))
                .get()
                .asString()
                .contains("totemic.map/", "totemic.queue/", "totemic.topic/", "totemic.locks/");
        assertThat(keeper.keep(MAP + "x".repeat(200))).get().asString().contains("too long");
        // Asking for a state makes the node list its files.
        assertThat(keeper.keep(MAP + 0)).isEmpty();
        cluster.runFor(SOON);
        IntStream.range(1, 127)
                .forEach(number -> assertThat(keeper.keep(MAP + number)).isEmpty());
        assertThat(keeper.keep(MAP)).get().asString().contains("which is new", "larger heap");
        assertThat(keeper.keep(MAP + 0)).isEmpty();
        cluster.leave(1).runFor(SOON);
        assertThat(keeper.keep(MAP + 0)).get().asString().contains("has left");
    }

    @SimulatedTest(seeds = 4)
    void shouldNotBringBackForEachOtherWhatAClientHasDestroyed(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster.keepOn(1, 2, 3));
        final var map = cluster.client(1).totemic().map("it", String.class, String.class);
        cluster.await(map.put("a", "b"), A_WHILE);
        cluster.act(new Action.SlowDisk(NodeId.of(3), 300_000_000));

        cluster.await(map.destroy(), A_WHILE);
        cluster.runFor(A_WHILE);

        assertThat(List.of(1, 2, 3))
                .allMatch(node ->
                        kept.replicas(node).isEmpty() && kept.files(node).isEmpty());
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepAnElectionWithALeaderAndLetTokensGrowBeyondItsClosing(final SimulatedCluster cluster) {
        final KeptCluster kept = new KeptCluster(cluster.keepOn(1, 2, 3));
        final Election first = cluster.client(1).totemic().election("it");
        cluster.runUntil(first::isLeader, A_WHILE);
        final Place token = first.token().orElseThrow();
        cluster.runFor(Duration.ofSeconds(310));
        assertThat(first.token()).contains(token);

        first.close();
        cluster.runFor(Duration.ofSeconds(310));
        assertThat(kept.replicas(2)).isEmpty();
        final Election second = cluster.client(2).totemic().election("it");
        cluster.runUntil(second::isLeader, A_WHILE);

        assertThat(second.token().orElseThrow()).isGreaterThan(token);
    }

    @SimulatedTest(seeds = 2)
    void shouldServeAClientWhileOneIsDownIfAnOperatorVouchesForItsNewMap(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing().kill(3);
        final TotemicClient client = cluster.client(1, 2).totemic();
        final var map = client.map("it", String.class, String.class);
        cluster.runUntil(client.election("it")::isLeader, A_WHILE);
        assertThatThrownBy(() -> cluster.await(map.put("a", "b"), Duration.ofMinutes(1)))
                .hasStackTraceContaining("NOT_READY")
                .hasStackTraceContaining("node 3 has not joined");

        assertThat(cluster.await(cluster.totemic(1).replicas().forceRecovery(MAP), SOON))
                .isTrue();
        cluster.await(map.put("a", "b"), SOON);

        cluster.start(3).runFor(A_WHILE).kill(1);
        assertThat(cluster.await(map.get("a"), A_WHILE)).isPresent();
    }
}
