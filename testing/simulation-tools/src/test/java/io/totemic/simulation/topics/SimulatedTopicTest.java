/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateTypes;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** Topics in virtual time. Node 3 is a keeper. */
@Tag("full")
@Tag("virtual")
final class SimulatedTopicTest {
    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration A_WHILE = Duration.ofSeconds(20);
    private static final TopicSettings<String> IN_MEMORY = TopicSettings.ofInMemory(String.class);
    private static final TopicSettings<String> DURABLE = IN_MEMORY.durable();

    private SimulatedCluster cluster;
    private ReplicatedTopic<String> one;
    private ReplicatedTopic<String> two;

    private void start(final SimulatedCluster given, final TopicSettings<String> settings) {
        cluster = given.keepOn(3).start().awaitOneRing();
        one = open(1, settings);
        two = open(2, settings);
    }

    private ReplicatedTopic<String> open(final int node, final TopicSettings<String> settings) {
        return ReplicatedTopic.open(cluster.totemic(node), "it", settings);
    }

    private Topic<String> ofClient(final int... servers) {
        return cluster.client(servers).totemic().topic("it", String.class);
    }

    /** Each value is its own key. Returns the place of the first. */
    private Place publish(final Topic<String> topic, final String... values) {
        final List<Place> places = Stream.of(values)
                .map(value -> cluster.await(topic.publish(value, value), A_WHILE))
                .toList();
        cluster.runFor(SOON);
        return places.get(0);
    }

    private static List<String> listen(final Topic<String> topic, final From from, final String prefix) {
        final List<String> told = new ArrayList<>();
        topic.subscribe(from, prefix, new TopicListener<String>() {
            @Override
            public void onEvent(final Place place, final String key, final String value) {
                told.add(value);
            }

            @Override
            public void onMissed(final Place after, final Place before) {
                told.add("gap");
            }

            @Override
            public void onEnded(final Throwable cause) {
                told.add("end");
            }
        });
        return told;
    }

    private List<String> read(final Topic<String> topic, final From from) {
        final List<String> told = listen(topic, from, "");
        cluster.runFor(SOON);
        return told;
    }

    private String refusalOf(final CompletionStage<?> call) {
        return cluster.await(call.handle((done, failure) -> String.valueOf(failure)), A_WHILE);
    }

    @SimulatedTest(seeds = 3)
    void shouldBeginWhereEachSubscriberAsks(final SimulatedCluster given) {
        start(given, DURABLE);
        final List<String> early = listen(two, From.now(), "");
        final Place first = publish(one, "a1", "b1");
        final Topic<String> client = ofClient(3);
        final List<String> late = listen(client, From.now(), "a");
        publish(client, "a2", "b2");

        assertThat(early).containsExactly("a1", "b1", "a2", "b2");
        assertThat(late).containsExactly("a2");
        for (final Topic<String> topic : List.of(two, client)) {
            assertThat(read(topic, From.oldest())).isEqualTo(early);
            assertThat(read(topic, From.after(first))).containsExactly("b1", "a2", "b2");
            assertThat(read(topic, From.after(new Place(Long.MAX_VALUE, 1))))
                    .containsExactly("gap", "a1", "b1", "a2", "b2");
        }
    }

    /** Seed 369718444065 of the history: the start was a place without an event, and passed for a lost event. */
    @SimulatedTest(seeds = 2)
    void shouldReportNoGapAfterAStartBetweenTwoBlackouts(final SimulatedCluster given) {
        start(given, DURABLE);
        publish(one, "a");
        cluster.kill(1, 2, 3).runFor(A_WHILE).start().awaitOneRing();
        final List<Place> starts = new ArrayList<>();
        open(2, DURABLE).subscribe(From.now(), "", new TopicListener<String>() {
            @Override
            public void onStarted(final Place after) {
                starts.add(after);
            }

            @Override
            public void onEvent(final Place place, final String key, final String value) {}
        });
        cluster.runUntil("the subscriber has started", () -> !starts.isEmpty(), A_WHILE);
        cluster.runFor(SOON).kill(1, 2, 3).runFor(A_WHILE).start().awaitOneRing();
        two = open(2, DURABLE);
        publish(two, "b");

        assertThat(read(two, From.after(starts.getFirst()))).containsExactly("b");
    }

    @SimulatedTest(seeds = 2)
    void shouldKeepTheRetentionOfTheApplicationBesideKeepersAndClients(final SimulatedCluster given) {
        start(given, DURABLE.withMaxEvents(2));
        final Topic<String> client = ofClient(3);
        final Place first = publish(client, "a", "b");
        cluster.kill(1, 2, 3).start(2, 3).awaitRing(A_WHILE, 2, 3);
        two = open(2, DURABLE);
        publish(client, "c", "d");
        assertThat(read(client, From.after(first))).containsExactly("gap", "c", "d");

        cluster.start(1).awaitOneRing();
        final Topic<String> stricter = open(1, DURABLE.withMaxEvents(1));
        cluster.await(stricter.lastPlace(), A_WHILE);
        // A subscription starts from its node's replica, which may be a moment behind until it has answered a call.
        assertThat(read(stricter, From.oldest())).containsExactly("d");
        cluster.await(client.lastPlace(), A_WHILE);
        assertThat(read(client, From.oldest())).containsExactly("d");
    }

    @SimulatedTest(seeds = 2)
    void shouldRemoveAnEventAtItsAgeAndNotBefore(final SimulatedCluster given) {
        start(given, IN_MEMORY.withMaxAge(Duration.ofSeconds(5)));
        publish(one, "a", "b");
        cluster.runFor(Duration.ofMillis(4_400));
        assertThat(read(two, From.oldest())).containsExactly("a", "b");
        cluster.runFor(Duration.ofMillis(1_600));
        assertThat(read(two, From.oldest())).isEmpty();
    }

    @SimulatedTest(seeds = 2)
    void shouldBeIntroducedAndKeptByRollingDeploys(final SimulatedCluster given) {
        cluster = given.keepOn(3).start().awaitOneRing();
        one = open(1, IN_MEMORY);
        final Topic<String> client = ofClient(1, 2, 3);
        final List<String> told = listen(client, From.oldest(), "");
        cluster.runFor(A_WHILE.multipliedBy(2));
        assertThat(cluster.totemic(1).replicas().areServing())
                .as("ready, so that the deploy goes on")
                .isTrue();
        publish(open(2, IN_MEMORY), "a");

        for (final int node : List.of(1, 2)) {
            cluster.leave(node).runFor(A_WHILE).start(node).awaitOneRing();
            publish(open(node, IN_MEMORY), "from " + node);
        }
        assertThat(told).containsExactly("a", "from 1", "from 2");
    }

    @SimulatedTest(seeds = 2)
    void shouldDeclareWhatAForcedRecoveryLoses(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        one = open(1, IN_MEMORY);
        two = open(2, IN_MEMORY);
        open(3, IN_MEMORY);
        final List<String> told = listen(one, From.oldest(), "");
        publish(one, "a");
        cluster.partition(SimulatedCluster.nodes(1), SimulatedCluster.nodes(2, 3));
        final Place lost = publish(two, "lost", "lost too");
        cluster.crash(2, 3).heal().start().awaitOneRing();
        two = open(2, IN_MEMORY);
        open(3, IN_MEMORY);
        cluster.runFor(A_WHILE);
        assertThat(cluster.await(cluster.totemic(1).replicas().forceRecovery("totemic.topic/it"), A_WHILE))
                .isTrue();
        publish(two, "b");

        assertThat(told).containsExactly("a", "gap", "b");
        assertThat(read(two, From.after(lost))).containsExactly("gap", "b");
    }

    @SimulatedTest(seeds = 1)
    void shouldRefuseWhatExceedsItsLimitOrTheBudget(final SimulatedCluster given) {
        start(given, DURABLE.withMaxBytes(500_000));
        publish(one, "a");
        NodeServices.of(cluster.totemic(1)).budget().limitTo(200_000);
        for (final Topic<String> topic : List.of(one, ofClient(1))) {
            assertThat(refusalOf(topic.publish("", "x".repeat(300_000)))).contains("FULL", "budget");
            assertThat(refusalOf(topic.publish("", "x".repeat(500_000)))).contains("FULL", "withMaxBytes");
            assertThat(refusalOf(topic.publish("", "x".repeat(1_100_000)))).contains("REFUSED", "1048576");
        }
        assertThat(read(two, From.oldest())).containsExactly("a");
    }

    @SimulatedTest(seeds = 2)
    void shouldEndAllSubscriptionsWhenDestroyed(final SimulatedCluster given) {
        start(given, DURABLE);
        final Place old = publish(one, "a");
        final List<List<String>> told = List.of(read(two, From.oldest()), read(ofClient(3), From.oldest()));
        cluster.await((cluster.seed() % 2 == 0 ? one : ofClient(3)).destroy(), A_WHILE);
        cluster.runFor(A_WHILE);

        assertThat(told).containsOnly(List.of("a", "end"));
        assertThat(refusalOf(two.publish("", ""))).contains("REFUSED", "destroyed");
        assertThat(cluster.totemic(3).replicas().status()).allMatch(status -> StateTypes.isDefault(status.group()));
        one = open(1, DURABLE);
        publish(open(2, DURABLE), "b");
        assertThat(read(one, From.after(old))).containsExactly("gap", "b");
    }

    @SimulatedTest(seeds = 1)
    void shouldTellAThousandSubscribersOfAClientAtOnce(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing();
        final Topic<String> reader = ofClient(1, 3);
        final Topic<String> writer = ofClient(2);
        final List<List<String>> told = Stream.generate(() -> listen(reader, From.oldest(), ""))
                .limit(1_000)
                .toList();
        publish(writer, "a");
        cluster.crash(1).runFor(A_WHILE).await(writer.publish("", "b"), A_WHILE);
        cluster.runFor(Duration.ofMillis(50));
        assertThat(told).containsOnly(List.of("a", "b"));
    }

    @SimulatedTest(seeds = 1)
    void shouldGiveAClientWhatItPublishesWhileItsSubscriptionWaitsForLong(final SimulatedCluster given) {
        cluster = given.keepOn(3).start().awaitOneRing();
        one = open(1, DURABLE);
        final Topic<String> topic = ofClient(1);
        final List<String> told = listen(topic, From.now(), "");
        cluster.runFor(A_WHILE);
        IntStream.range(0, 300).forEach(any -> topic.publish("", "a"));

        cluster.runFor(A_WHILE);
        two = open(2, DURABLE);
        cluster.runFor(A_WHILE);

        assertThat(told).hasSize(300).containsOnly("a");
    }

    @SimulatedTest(seeds = 1)
    void shouldReadAgainOnAQuietTopicWhoseNodeWasBusy(final SimulatedCluster given) {
        start(given, DURABLE.withMaxBytes(1_000));
        publish(one, "a");
        // These fill the room for pending calls, and add no event.
        IntStream.range(0, 17).forEach(any -> one.publish("", "x".repeat(1_000_000)));

        final List<String> told = listen(one, From.after(new Place(Long.MAX_VALUE, 1)), "");
        cluster.runFor(A_WHILE);

        assertThat(told).containsExactly("gap", "a");
    }
}
