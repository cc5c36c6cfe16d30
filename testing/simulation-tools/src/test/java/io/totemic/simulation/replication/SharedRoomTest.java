/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.TotemicNode;
import io.totemic.client.TotemicClient;
import io.totemic.map.MapSettings;
import io.totemic.map.MapStore;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.SharedMap;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.QueueStore;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.OpenState;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TopicStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Three keepers with a small budget: what takes the room, and what limits clients can store. */
@Tag("full")
@Tag("virtual")
final class SharedRoomTest {

    private static final long BUDGET = 4L << 20;
    private static final String VALUE = "x".repeat(40_000);
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(40);

    private SimulatedCluster cluster;
    private TotemicClient client;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3);
        cluster.openOnEach(node -> {
            NodeServices.of(node).budget().limitTo(BUDGET);
            return node;
        });
        client = cluster.start().awaitOneRing().client(1, 2, 3).totemic();
    }

    /** Empty if the call was done. */
    private String refusalOf(final CompletionStage<?> call) {
        return cluster.await(call.handle((done, failure) -> Objects.toString(failure, "")), A_WHILE);
    }

    /** Returns the refusal that ends it; empty if there is none. */
    private String repeat(final int times, final IntFunction<CompletionStage<?>> call) {
        return IntStream.range(0, times)
                .mapToObj(i -> refusalOf(call.apply(i)))
                .filter(refusal -> !refusal.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String publish(final String name, final int events) {
        final Topic<String> topic = client.topic(name, String.class);
        return repeat(events, i -> topic.publish("", VALUE));
    }

    private OpenState state(final int node, final StateKind kind, final String name) {
        return NodeServices.of(cluster.totemic(node))
                .openStates()
                .find(kind.groupOf(name), OpenState.class)
                .orElseThrow();
    }

    /** The same on all nodes. */
    private long eventsOf(final String name) {
        cluster.runFor(SOON);
        final List<Long> counts = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> NodeServices.of(cluster.totemic(node)).budget().states().stream()
                        .filter(use -> use.group().equals(TopicStore.KIND.groupOf(name)))
                        .mapToLong(use -> use.footprint().entries())
                        .sum())
                .distinct()
                .toList();
        assertThat(counts).hasSize(1);
        return counts.get(0);
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheEventsOfATopicAndRefuseWhatNeedsMoreRoom(final SimulatedCluster given) {
        start(given);
        assertThat(publish("orders", 50)).isEmpty();

        final SharedMap<Integer, String> map = client.map("stock", Integer.class, String.class);
        assertThat(repeat(70, i -> map.put(i, VALUE))).contains("FULL", "topic orders (2 MiB)");
        assertThat(eventsOf("orders")).isEqualTo(50);
        assertThat(publish("orders", 5)).contains("FULL", StateLimits.COMMAND);
        assertThat(refusalOf(client.map("flags", String.class, String.class).put("key", "x".repeat(1_000))))
                .isEmpty();
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepWhatARetentionWithASizeAllows(final SimulatedCluster given) {
        start(given);
        publish("chosen", 1);
        cluster.await(state(2, TopicStore.KIND, "chosen").setLimits(StateLimits.ofBytes(BUDGET / 8 * 7)), A_WHILE);
        publish("chosen", 79);
        assertThat(publish("other", 30)).contains("FULL");
        assertThat(eventsOf("chosen")).isEqualTo(80);

        cluster.await(state(2, TopicStore.KIND, "chosen").setLimits(new StateLimits(0, 5, 0)), A_WHILE);

        assertThat(eventsOf("chosen")).isEqualTo(5);
        assertThat(state(3, TopicStore.KIND, "chosen").limits()).isEqualTo(new StateLimits(0, 5, 0));
    }

    @SimulatedTest(seeds = 1)
    void shouldNameAQueueThatTakesAllRoomAndServeTheOthers(final SimulatedCluster given) {
        start(given);
        final SharedMap<String, String> settings = client.map("settings", String.class, String.class);
        cluster.await(settings.put("a", "b"), A_WHILE);
        publish("events", 1);
        cluster.await(state(1, TopicStore.KIND, "events").setLimits(new StateLimits(0, 10, 0)), A_WHILE);
        publish("events", 30);
        final WorkQueue<String> exports = client.queue("exports", String.class);

        assertThat(repeat(120, i -> exports.put(VALUE)))
                .contains("FULL", "Largest: queue exports (3.", "topic events", "totemic data destroy");

        assertThat(cluster.totemic(2).replicas().budget().warning()).contains("queue exports");
        assertThat(refusalOf(settings.put("greeting", VALUE))).isEmpty();
        assertThat(publish("events", 30)).isEmpty();
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepAStoredLimitThroughRestartsAndTransfers(final SimulatedCluster given) {
        start(given);
        final SharedMap<Integer, String> map = client.map("stock", Integer.class, String.class);
        final WorkQueue<String> queue = client.queue("mails", String.class);
        cluster.await(map.put(0, VALUE).thenCompose(done -> queue.put(VALUE)), A_WHILE);
        for (final OpenState state : List.of(state(2, MapStore.KIND, "stock"), state(3, QueueStore.KIND, "mails"))) {
            cluster.await(state.setLimits(StateLimits.ofBytes(100_000)), A_WHILE);
            assertThatThrownBy(() -> state.setLimits(new StateLimits(0, 1, 0))).hasMessageContaining("only a topic");
        }

        // The second start reads the limit from a snapshot.
        cluster.crash(1, 2, 3).start().awaitOneRing().runFor(A_WHILE);
        cluster.crash(1, 2, 3).loseDisk(1).start().awaitOneRing().runFor(A_WHILE);

        assertThat(state(1, MapStore.KIND, "stock").limits().bytes()).isEqualTo(100_000);
        assertThat(repeat(3, i -> map.put(i, VALUE))).contains("its limit is 100000", StateLimits.COMMAND);
        assertThat(repeat(2, i -> queue.put(VALUE))).contains("its limit is 100000");
        cluster.await(state(1, MapStore.KIND, "stock").setLimits(StateLimits.ofBytes(0)), A_WHILE);
        cluster.runFor(SOON);
        assertThat(refusalOf(map.put(2, VALUE))).isEmpty();
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldLetAnApplicationSetLimits(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        final TotemicNode node = cluster.totemic(1);
        final var map = ReplicatedMap.open(
                node, "it", MapSettings.ofInMemory(Integer.class, String.class).withLimitBytes(1));
        final WorkQueue<String> queue = ReplicatedQueue.open(node, "it", QueueSettings.of(String.class));
        final Topic<String> topic = ReplicatedTopic.open(node, "it", TopicSettings.ofInMemory(String.class));

        cluster.await(map.setLimitBytes(50_000), A_WHILE);
        cluster.await(queue.setLimitBytes(1), A_WHILE);
        cluster.await(topic.setRetention(TopicSettings.ofInMemory(String.class).withMaxBytes(1_000)), A_WHILE);

        assertThat(refusalOf(map.put(0, VALUE))).isEmpty();
        assertThat(List.of(map.put(1, VALUE), queue.put(VALUE), topic.publish("", VALUE)))
                .allSatisfy(call -> assertThat(refusalOf(call)).contains("FULL", "its limit is"));
        assertThatThrownBy(() -> map.setLimitBytes(-1)).isInstanceOf(IllegalArgumentException.class);
    }
}
