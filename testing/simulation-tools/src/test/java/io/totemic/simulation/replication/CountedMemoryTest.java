/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.MapCall;
import io.totemic.gateway.Gateway;
import io.totemic.gateway.Rights;
import io.totemic.map.EncodedKey;
import io.totemic.map.Lifetime;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.data.Bytes;
import io.totemic.memory.Headroom;
import io.totemic.memory.StateCopies;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import io.totemic.replicated.Place;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.topic.From;
import io.totemic.topic.ReplicatedTopic;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicEvent;
import io.totemic.topic.TopicSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What used to escape the budgets: readers, states that wait or are not open, and states beyond the heap. */
@Tag("full")
@Tag("virtual")
final class CountedMemoryTest {

    private static final long HEAP = 8L << 20;
    private static final byte[] VALUE = new byte[100_000];
    private static final EncodedKey FIRST_KEY = EncodedKey.exactly(Bytes.of(new byte[1]));
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration A_WHILE = Duration.ofSeconds(40);

    private SimulatedCluster cluster;

    private NodeServices services(final int node) {
        return NodeServices.of(cluster.totemic(node));
    }

    private ReplicatedMap<Integer, byte[]> open(final int node, final String name) {
        return ReplicatedMap.open(cluster.totemic(node), name, MapSettings.of(Integer.class, byte[].class));
    }

    private void write(final ReplicatedMap<Integer, byte[]> map, final int entries) {
        IntStream.range(0, entries).forEach(key -> cluster.await(map.put(key, VALUE), A_WHILE));
    }

    private void restartWithHeap(final long bytes) {
        cluster.runFor(SOON).kill(1).start().awaitOneRing();
        services(1).budget().limitByHeap(bytes);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldCountADurableMapBeforeItIsOpenedAgain(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        services(1).budget().limitByHeap(HEAP);
        write(open(1, "large"), 15);
        restartWithHeap(HEAP);
        final ReplicatedMap<Integer, byte[]> other = open(1, "other");

        assertThatThrownBy(() -> write(other, 15)).hasStackTraceContaining("Largest: map large (1.4 MiB)");

        cluster.await(open(1, "large").destroy(), A_WHILE);
        restartWithHeap(HEAP);
        write(open(1, "other"), 15);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldNotReadAFileThatTheHeapCannotHold(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        services(1).budget().limitByHeap(HEAP);
        write(open(1, "large"), 15);

        restartWithHeap(HEAP / 4);
        assertThatThrownBy(() -> write(open(1, "large"), 1)).hasStackTraceContaining("too little memory for the map");

        restartWithHeap(HEAP);
        assertThat(cluster.await(open(1, "large").read(), A_WHILE).size()).isEqualTo(15);
    }

    @SimulatedTest(seeds = 3)
    void shouldLeaveOutAStateOfOthersThatTheHeapCannotHold(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        IntStream.rangeClosed(1, 3).forEach(node -> services(node).budget().limitByHeap(4 * HEAP));
        final List<ReplicatedMap<Integer, byte[]>> maps = List.of(open(1, "large"), open(2, "large"), open(3, "large"));
        write(maps.get(0), 60);

        cluster.crash(3).loseDisk(3).start(3);
        services(3).budget().limitByHeap(HEAP);
        open(3, "large");
        cluster.awaitOneRing().runFor(A_WHILE);

        assertThat(cluster.totemic(3).replicas().status())
                .singleElement()
                .satisfies(status -> assertThat(status.reason()).contains("too little memory", "-Xmx24m"));
        assertThat(services(3).budget().states()).isEmpty();
        write(maps.get(1), 1);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldCountWhatCursorsKeepAndDropTheOldest(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        services(1).resources().headroom(new Headroom(HEAP));
        final StateCopies copies = services(1).resources().headroom().copies;
        final Gateway gateway = new Gateway(cluster.totemic(1), Optional.empty());
        final var map =
                ReplicatedMap.open(cluster.totemic(1), "it", MapSettings.ofInMemory(Integer.class, byte[].class));
        final Function<String, Answer.Entries> scan = cursor -> (Answer.Entries) cluster.await(
                        gateway.call(
                                List.of(new MapCall.Scan(
                                        "it",
                                        false,
                                        null,
                                        null,
                                        cursor,
                                        cursor == null ? null : FIRST_KEY,
                                        null,
                                        null)),
                                Rights.ALL),
                        A_WHILE)
                .get(0);
        write(map, 15);
        final Answer.Entries oldest = scan.apply(null);
        assertThat(copies.totalBytes()).isZero();
        write(map, 15);
        assertThat(copies.totalBytes()).isBetween(1_500_000L, 1_510_000L);
        final Answer.Entries later = scan.apply(null);

        write(map, 10);

        assertThat(copies.totalBytes()).isBetween(1_000_000L, 1_020_000L);
        assertThat(scan.apply(later.cursor()).version()).isEqualTo(later.version());
        assertThat(scan.apply(oldest.cursor()).version()).isGreaterThan(later.version());
        cluster.runFor(A_WHILE);
        assertThat(copies.totalBytes()).isZero();
    }

    /** Takes events only when it is told to. */
    private static final class Reluctant implements Flow.Subscriber<TopicEvent<String>> {
        private final List<String> told = new ArrayList<>();
        private Flow.Subscription subscription;

        @Override
        public void onSubscribe(final Flow.Subscription given) {
            subscription = given;
        }

        @Override
        public void onNext(final TopicEvent<String> event) {
            told.add(event instanceof TopicEvent.Published<String> published ? published.key() : "gap");
        }

        @Override
        public void onError(final Throwable cause) {
            told.add("error");
        }

        @Override
        public void onComplete() {
            told.add("end");
        }
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldKeepOnlyThePlaceOfASubscriberWithoutDemand(final SimulatedCluster given) {
        cluster = given.start().awaitOneRing();
        final Topic<String> own = ReplicatedTopic.open(
                cluster.totemic(1), "it", TopicSettings.ofInMemory(String.class).withMaxEvents(3));
        final Topic<String> topic =
                cluster.seed() % 2 == 0 ? own : cluster.client(1).totemic().topic("it", String.class);
        final Consumer<String> publish = keys -> keys.chars()
                .forEach(key -> cluster.await(own.publish(Character.toString(key), "x".repeat(80_000)), A_WHILE));
        publish.accept("abc");
        final List<Reluctant> all = Stream.generate(Reluctant::new).limit(41).toList();
        all.forEach(topic.publisher(From.oldest(), "")::subscribe);
        cluster.runFor(SOON);
        for (final Reluctant subscriber : all.subList(1, all.size())) {
            subscriber.subscription.request(1);
            cluster.runFor(SOON.dividedBy(10));
        }

        publish.accept("de");
        all.forEach(subscriber -> subscriber.subscription.request(10));
        cluster.runFor(SOON.multipliedBy(3));

        // Whoever is told of the gap cannot have kept its events.
        assertThat(all.get(0).told).containsExactly("gap", "c", "d", "e");
        assertThat(all.get(1).told).containsExactly("a", "gap", "c", "d", "e");
        assertThat(all.get(40).told).containsExactly("a", "b", "c", "d", "e");
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldHardlyWriteWhileAnEntryWaitsAndLoseNoTimeAtAPlannedStop(final SimulatedCluster given) {
        cluster = given;
        final ServicePerNode<ReplicatedMap<Integer, byte[]>> maps =
                cluster.openOnEach(node -> ReplicatedMap.open(node, "it", MapSettings.of(Integer.class, byte[].class)));
        cluster.start().awaitOneRing();
        final Place written = cluster.await(maps.on(1).put(0, VALUE, Lifetime.ttl(Duration.ofHours(1))), A_WHILE);
        final Duration end = cluster.now().plusHours(1);

        cluster.runFor(Duration.ofSeconds(1_000));
        assertThat(maps.on(1).local().place().index() - written.index()).isLessThan(20);

        final Duration leftAt = cluster.now();
        cluster.leave(1).runFor(SOON.multipliedBy(3)).start().awaitOneRing();
        final Duration absence = cluster.now().minus(leftAt);
        cluster.runFor(end.minus(cluster.now()));
        assertThat(maps.on(1).local().size()).isEqualTo(1);
        cluster.runFor(absence.plusSeconds(3));
        assertThat(maps.on(1).local().size()).isZero();
    }

    @Test
    void shouldCutAnErrorBetweenCharacters() {
        final String start = "x".repeat(199);
        assertThat(JobEnd.of(Ending.FAILED, start + Character.toString(0x1F600)).error())
                .isEqualTo(start);
    }
}
