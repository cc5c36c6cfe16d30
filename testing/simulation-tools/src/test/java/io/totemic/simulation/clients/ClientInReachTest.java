/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.lock.Election;
import io.totemic.map.SharedMap;
import io.totemic.replicated.Place;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that can reach a serving node loses nothing, even if it does only one thing, or closes at a bad moment. */
@Tag("full")
@Tag("virtual")
final class ClientInReachTest {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(10);
    private static final Seeds THREE = Seeds.ofNodes(3)
            .count(1)
            .totem("token", "3000")
            .totem("token_coefficient", "650")
            .totem("totemic.silence", "900");

    private static SharedMap<String, Long> mapOf(final SimulatedClient client) {
        return client.totemic().map("books", String.class, Long.class);
    }

    private static Topic<Long> topicOf(final SimulatedClient client) {
        return client.totemic().topic("news", Long.class);
    }

    private static Election lead(final SimulatedCluster cluster, final TotemicClient client) {
        final Election election = client.election("chief");
        cluster.runUntil(election::isLeader, LONG);
        return election;
    }

    @Test
    void shouldTakeAWatcherAndASubscriberFromAKeeperWhoseReplicasAreBlocked() {
        THREE.check(cluster -> {
            final SimulatedClient healthy =
                    cluster.keepOn(1, 2, 3).start().awaitOneRing().client(1);
            cluster.await(mapOf(healthy).put("limit", 1L), LONG);
            cluster.await(topicOf(healthy).publish("", 1L), LONG);
            final AtomicLong watched = new AtomicLong();
            final AtomicLong heard = new AtomicLong();
            mapOf(cluster.client(3, 1, 2))
                    .watch("limit", entry -> watched.set(entry.orElseThrow().value()));
            topicOf(cluster.client(3, 1, 2)).subscribe(From.oldest(), "", (place, key, value) -> heard.set(value));
            cluster.runUntil(() -> watched.get() == 1 && heard.get() == 1, LONG).blockReplicas(3);

            cluster.await(mapOf(healthy).put("limit", 2L), LONG);
            cluster.await(topicOf(healthy).publish("", 2L), LONG);
            cluster.runFor(SESSION_TIMEOUT);

            assertThat(watched).hasValue(2);
            assertThat(heard).hasValue(2);
        });
    }

    /** No command is delivered to the blocked replica, because nobody else writes. */
    @Test
    void shouldServeTheOnlyWriterAndTheOnlyReaderOfAKeeperWhoseReplicasAreBlocked() {
        THREE.check(cluster -> {
            final SimulatedClient writer =
                    cluster.keepOn(1, 2, 3).start().awaitOneRing().client(3, 1, 2);
            final SimulatedClient reader = cluster.client(3, 1, 2);
            cluster.await(mapOf(writer).put("limit", 1L), LONG);
            cluster.await(mapOf(reader).get("limit"), LONG);
            cluster.blockReplicas(3);

            final var read = mapOf(reader).get("limit");
            cluster.await(mapOf(writer).put("own", 1L), SESSION_TIMEOUT);

            assertThat(cluster.await(read, Duration.ofSeconds(2))).isPresent();
        });
    }

    @Test
    void shouldPassAnOfficeOnIfItsClientClosesJustAfterItsKeeperHasFailed() {
        THREE.check(cluster -> {
            final SimulatedClient old =
                    cluster.keepOn(1, 2, 3).start().awaitOneRing().client(LONG, 3, 1, 2);
            lead(cluster, old.totemic());
            final Election heir = cluster.client(1, 2, 3).totemic().election("chief");
            cluster.runFor(Duration.ofSeconds(1)).crash(3).runFor(Duration.ofMillis(500));

            cluster.await(old.totemic().closeAsync(), Duration.ofSeconds(5));
            old.kill();

            cluster.runFor(Duration.ofSeconds(2));
            assertThat(heir.isLeader()).isTrue();
        });
    }

    /** Seed 416982774880 of the application: the keeper said "done" for a lock table that could not end the session. */
    @ParameterizedTest
    @ValueSource(ints = {0, 500, 1_200, 2_500})
    void shouldPassAnOfficeOnIfItsClientClosesAtAKeeperWhoseReplicasAreBlocked(final int afterMs) {
        THREE.check(cluster -> {
            final SimulatedClient old =
                    cluster.keepOn(1, 2, 3).start().awaitOneRing().client(LONG, 3, 1, 2);
            lead(cluster, old.totemic());
            final Election heir = cluster.client(1, 2, 3).totemic().election("chief");
            cluster.runFor(Duration.ofSeconds(1)).blockReplicas(3).runFor(Duration.ofMillis(afterMs));

            cluster.await(old.totemic().closeAsync(), Duration.ofSeconds(6));
            old.kill();

            cluster.runFor(SESSION_TIMEOUT);
            assertThat(heir.isLeader()).isTrue();
        });
    }

    /**
     * Keeper 1 sees the same in both cases: keeper 2 falls silent and comes back as a new process, and keeper 3 is
     * away. Source: {@code docs/decisions/0150-locks-rely-on-no-disk.md}.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldBeginANewTermIfTheOtherKeepersMayHaveServedMeanwhile(final boolean haveServed) {
        THREE.check(cluster -> {
            final Election election = lead(
                    cluster,
                    cluster.keepOn(1, 2, 3)
                            .start()
                            .awaitOneRing()
                            .client(LONG, 1)
                            .totemic());
            Place latest = election.token().orElseThrow();
            cluster.partition(nodes(1, 2), nodes(3)).awaitRing(LONG, 1, 2);

            if (haveServed) {
                cluster.partition(nodes(1), nodes(2, 3));
                final SimulatedClient rival = cluster.client(2, 3);
                final Election other = rival.totemic().election("other");
                cluster.runUntil(other::isLeader, LONG);
                latest = other.token().orElseThrow();
                rival.kill();
            }
            cluster.crash(2, 3).join().runFor(Duration.ofSeconds(2)).start(2);
            cluster.runFor(Duration.ofSeconds(5)).runUntil(election::isLeader, LONG);

            assertThat(election.token().orElseThrow()).isGreaterThan(latest);
        });
    }
}
