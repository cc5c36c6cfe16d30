/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.numbers;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Node 3 applies writes that nobody confirms, and the majority gives their places to other writes. The majority is
 * lost, and an operator recovers the state from node 3.
 */
@Tag("full")
@Tag("virtual")
final class UnconfirmedPlacesTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final int WRITES_UNTIL_SEQUENCER = 10;
    private static final Seeds THREE = Seeds.ofNodes(3).count(1).totem("totemic.silence", "900");
    private static final MapSettings<String, String> DURABLE = MapSettings.of(String.class, String.class);

    /** A sequencer applies its own durable writes before any other node has them. */
    private static void cutOffAsSequencer(final SimulatedCluster cluster, final Supplier<CompletionStage<?>> write) {
        for (int i = 0; i < WRITES_UNTIL_SEQUENCER; i++) {
            cluster.runFor(Duration.ofMillis(20)).await(write.get(), LONG);
        }
        cluster.partition(nodes(1, 2), nodes(3));
    }

    private static void recoverFromNodeThree(final SimulatedCluster cluster, final String group) {
        cluster.crash(1, 2)
                .loseDisk(1)
                .loseDisk(2)
                .heal()
                .start()
                .awaitOneRing()
                .runFor(Duration.ofSeconds(3));
        cluster.await(cluster.totemic(3).replicas().forceRecovery(group), LONG);
        cluster.runFor(Duration.ofSeconds(2));
    }

    private static void checkMap(final SimulatedCluster cluster, final boolean isSurvivorRestarted) {
        final ServicePerNode<ReplicatedMap<String, String>> maps =
                cluster.openOnEach(node -> ReplicatedMap.open(node, "accounts", DURABLE));
        final Place ofOld = cluster.start().await(maps.on(1).put("old", "confirmed"), LONG);
        cutOffAsSequencer(cluster, () -> maps.on(3).put("busy", ""));
        maps.on(3).put("busy", "");
        maps.on(3).put("account", "never confirmed");
        final Place ofLost =
                cluster.runFor(Duration.ofSeconds(5)).await(maps.on(1).put("account", "lost"), LONG);
        if (isSurvivorRestarted) {
            cluster.kill(3);
        }

        recoverFromNodeThree(cluster, "totemic.map/accounts");

        final Entry<String> account =
                cluster.await(maps.on(2).get("account"), LONG).orElseThrow();
        assertThat(account.value()).isEqualTo("never confirmed");
        assertThat(account.version()).isGreaterThan(ofLost);
        assertThat(cluster.await(maps.on(2).replace("account", ofLost, "next"), LONG))
                .isEmpty();
        if (!isSurvivorRestarted) {

            assertThat(cluster.await(maps.on(2).get("old"), LONG).orElseThrow().version())
                    .isEqualTo(ofOld);
        }
        cluster.crash(1, 2, 3).start();
        assertThat(cluster.await(maps.on(3).get("account"), LONG)).contains(account);
    }

    @Test
    void shouldGiveNewRevisionsOnlyToEntriesThatWereNotConfirmed() {
        THREE.check(cluster -> checkMap(cluster, false));
    }

    @Test
    void shouldGiveNewRevisionsIfTheSurvivorHasForgottenWhatWasConfirmed() {
        THREE.check(cluster -> checkMap(cluster, true));
    }

    @Test
    void shouldNotCancelAJobOfTheSurvivorByTheIdOfALostJob() {
        THREE.check(cluster -> {
            final ServicePerNode<WorkQueue<String>> queues =
                    cluster.openOnEach(node -> ReplicatedQueue.open(node, "mails", QueueSettings.of(String.class)));
            final Place ofOld = cluster.start().await(queues.on(1).put("old"), LONG);
            cutOffAsSequencer(cluster, () -> queues.on(3).put("busy"));

            for (int i = 0; i < 5; i++) {
                queues.on(3).put("never confirmed");
            }
            final Place ofLost =
                    cluster.runFor(Duration.ofSeconds(5)).await(queues.on(1).put("lost"), LONG);

            recoverFromNodeThree(cluster, "totemic.queue/mails");

            assertThat(cluster.await(queues.on(2).counts(), LONG).ready()).isGreaterThan(1 + WRITES_UNTIL_SEQUENCER);
            assertThat(cluster.await(queues.on(2).cancel(":" + ofLost), LONG)).isFalse();
            assertThat(cluster.await(queues.on(2).cancel(":" + ofOld), LONG)).isTrue();
        });
    }
}
