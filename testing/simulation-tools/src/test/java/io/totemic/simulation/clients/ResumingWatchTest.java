/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.gateway.Gateway;
import io.totemic.map.Changes;
import io.totemic.map.EncodedKey;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.map.data.Bytes;
import io.totemic.payload.PlainPayloads;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.keeper.KeptCluster;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** What a watcher of a large prefix is told. Nodes 1 to 3 are keepers, and node 4 is an application. */
@Tag("full")
@Tag("virtual")
final class ResumingWatchTest {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(15);
    private static final int ENTRIES = 10_000;
    private static final int BATCH = 500;

    private final List<Changes<String, String>> told = new ArrayList<>();
    private SimulatedCluster cluster;
    private ReplicatedMap<String, String> ofNode;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing();
        ofNode = ReplicatedMap.open(cluster.totemic(4), "it", KeptCluster.DURABLE);
        cluster.runFor(A_WHILE);
        write(ENTRIES, number -> Write.put("web/" + number, "address"));
    }

    private void write(final int count, final IntFunction<Write<String, String>> each) {
        for (int from = 0; from < count; from += BATCH) {
            final var batch =
                    IntStream.range(from, Math.min(count, from + BATCH)).mapToObj(each);
            cluster.await(ofNode.write(batch.toList()), A_WHILE);
        }
    }

    private static SharedMap<String, String> mapOf(final SimulatedClient client) {
        return client.totemic().map("it", String.class, String.class);
    }

    /** Watches until the first call, which has all entries and is left out of {@link #told}. Returns its place. */
    private Place watch(final SharedMap<String, String> map) {
        final int before = told.size();
        map.watchChanges("web/", Place.NONE, told::add);
        cluster.runUntil(() -> told.size() > before, A_WHILE);
        final Changes<String, String> first = told.remove(before);
        assertThat(first.isWhole()).isTrue();
        assertThat(first.written()).hasSize(ENTRIES);
        return first.place();
    }

    private void assertOnlyNextWriteIsTold(final int watchers) {
        cluster.await(ofNode.write(List.of(Write.put("web/new", "here"), Write.remove("web/7"))), A_WHILE);
        cluster.runFor(SOON);

        assertThat(told).hasSize(watchers).allSatisfy(changes -> {
            assertThat(changes.isWhole()).isFalse();
            assertThat(changes.written()).isEqualTo(Map.of("web/new", "here"));
            assertThat(changes.removed()).containsExactly("web/7");
        });
    }

    private Answer call(final Gateway gateway, final Call call) {
        return cluster.await(gateway.call(List.of(call)), A_WHILE).get(0);
    }

    /** Removes more keys than the map remembers. */
    private void churn() {
        write(4_000, number -> Write.put("session/" + number, ""));
        write(4_000, number -> Write.remove("session/" + number));
    }

    @SimulatedTest(nodes = 4, seeds = 3)
    void shouldTellNothingOfARollingRestart(final SimulatedCluster given) {
        start(given);
        watch(mapOf(cluster.client(1, 2, 3)));
        watch(mapOf(cluster.client(2, 1, 3)));
        watch(ofNode);

        for (final int keeper : List.of(1, 2, 3, 1)) {
            cluster.leave(keeper).runFor(A_WHILE);
            // So much that the keeper catches up by a snapshot, and knows no removal before it.
            write(4_000, number -> Write.put("other/" + number % BATCH, "x".repeat(1_000)));
            cluster.start(keeper).awaitOneRing().runFor(A_WHILE);
        }

        assertOnlyNextWriteIsTold(3);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldNotFallBehindByTheRemovalsOfOtherKeys(final SimulatedCluster given) {
        start(given);
        watch(mapOf(cluster.client(1)));
        watch(ofNode);

        churn();

        assertOnlyNextWriteIsTold(2);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldResumeFromARecentPlaceWhenItsKeeperIsKilled(final SimulatedCluster given) {
        start(given);
        watch(mapOf(cluster.client(1, 2)));

        churn();
        cluster.runFor(A_WHILE).kill(1).runFor(A_WHILE);

        assertOnlyNextWriteIsTold(1);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldResumeInAnotherProcessOverSeveralPages(final SimulatedCluster given) {
        start(given);
        final SimulatedClient first = cluster.client(1);
        final Place place = watch(mapOf(first));
        first.kill();
        write(5_000, number -> number % 20 == 0 ? Write.remove("web/" + number) : Write.put("web/" + number, "new"));

        mapOf(cluster.client(2)).watchChanges("web/", place, told::add);
        ofNode.watchChanges("web/", place, told::add);
        cluster.runFor(SOON);

        assertThat(told).hasSize(2).allSatisfy(changes -> {
            assertThat(changes.isWhole()).isFalse();
            assertThat(changes.written()).hasSize(4_750);
            assertThat(changes.removed()).hasSize(250);
        });
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldGiveAllEntriesBeyondTheHorizonAndOfAMapThatWasCreatedAgain(final SimulatedCluster given) {
        start(given);
        final SimulatedClient first = cluster.client(1);
        final Place place = watch(mapOf(first));
        first.kill();
        write(1, number -> Write.remove("web/0"));
        churn();

        mapOf(cluster.client(2)).watchChanges("web/", place, told::add);
        cluster.runFor(SOON).await(ofNode.destroy(), A_WHILE);
        cluster.runFor(A_WHILE);
        ofNode = ReplicatedMap.open(cluster.totemic(4), "it", KeptCluster.DURABLE);
        write(1, number -> Write.put("web/only", "one"));
        cluster.runFor(A_WHILE);

        assertThat(told.get(0).isWhole()).isTrue();
        assertThat(told.get(0).written()).hasSize(ENTRIES - 1);
        assertThat(told.get(1).isWhole()).isTrue();
        assertThat(told.get(told.size() - 1).written()).containsOnlyKeys("web/only");
    }

    /** A scan may have shown the key in between, so the watch has not been quiet. */
    @SimulatedTest(nodes = 4, seeds = 2)
    void shouldNameAKeyThatCameAndWentWithinOneStepOfASmallMap(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing();
        ofNode = ReplicatedMap.open(cluster.totemic(4), "it", KeptCluster.DURABLE);
        final Gateway gateway = new Gateway(cluster.runFor(A_WHILE).totemic(1), Optional.empty());
        final String session =
                ((Answer.SessionOpened) call(gateway, new SessionCall.OpenSession(null, null, null))).session();
        final EncodedKey prefix = EncodedKey.exactly(Bytes.of(PlainPayloads.ofPrimitive("web/")));
        call(gateway, new MapCall.Watch(session, 1, "it", prefix, true));
        write(1, number -> Write.put("first", ""));
        cluster.runFor(SOON);
        call(gateway, new SessionCall.Heartbeat(session, 0, null));
        write(1, number -> Write.put("second", ""));
        cluster.runFor(SOON);
        assertThat(((Answer.Status) call(gateway, new SessionCall.Heartbeat(session, 0, null))).changes())
                .isEmpty();

        write(300, number -> switch (number) {
            case 0 -> Write.put("web/brief", "here");
            case 1 -> Write.remove("web/brief");
            default -> Write.put("other/" + number, "");
        });
        cluster.runFor(SOON);

        assertThat(((Answer.Status) call(gateway, new SessionCall.Heartbeat(session, 0, null))).changes())
                .hasSize(1);
    }

    @SimulatedTest(nodes = 4, seeds = 1)
    void shouldGiveAllEntriesAgainToAListenerThatHasFailedOnThem(final SimulatedCluster given) {
        start(given);
        final Place now = cluster.await(ofNode.put("other", ""), A_WHILE);
        // The map passes this place before the second call.
        final Place ahead = new Place(now.life(), now.index() + 20);
        for (final SharedMap<String, String> map : List.of(ofNode, mapOf(cluster.client(1)))) {
            final AtomicBoolean hasFailed = new AtomicBoolean();
            map.watchChanges("web/", ahead, changes -> {
                if (!hasFailed.getAndSet(true)) {
                    throw new IllegalStateException("after the copy was cleared");
                }
                told.add(changes);
            });
        }
        cluster.runFor(SOON);
        IntStream.range(0, 30).forEach(any -> cluster.await(ofNode.put("other", ""), A_WHILE));

        cluster.await(ofNode.put("web/0", "moved"), A_WHILE);
        cluster.runFor(SOON);

        assertThat(told).hasSizeGreaterThan(1).filteredOn(Changes::isWhole).hasSize(2);
    }
}
