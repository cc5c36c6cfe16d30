/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.WorkQueue;
import io.totemic.replicated.Place;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import io.totemic.topic.TopicListener;
import io.totemic.topic.TopicSettings;
import io.totemic.topic.TypedTopic;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A job is done, and an event handled, only when the writes of its handler are made. */
final class WritesOfHandlersTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String TOO_LARGE = "x".repeat(5_000);

    /** A map that refuses {@link #TOO_LARGE} until its limit is raised. */
    private static SharedMap<String, String> smallMap(final SimulatedCluster cluster, final Coordinator subject) {
        final SharedMap<String, String> map = subject.map("paid", String.class, String.class);
        cluster.await(map.setLimitBytes(2_000), Subject.MINUTE);
        return map;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldRunAJobAgainUntilTheWriteThatItsHandlerHasDroppedIsMade(final Subject kind) {
        kind.check((cluster, subject) -> {
            final SharedMap<String, String> paid = smallMap(cluster, subject);
            final WorkQueue<String> orders = subject.queue("orders", String.class);
            final List<Integer> attempts = new ArrayList<>();
            orders.consume(1, job -> {
                attempts.add(job.attempt());
                paid.put(job.value(), TOO_LARGE).thenRun(() -> {});
            });
            cluster.await(orders.put("shoes"), Subject.MINUTE);
            cluster.runUntil(() -> attempts.size() == 2, Subject.MINUTE);

            cluster.await(paid.setLimitBytes(20_000), Subject.MINUTE);
            cluster.runFor(Duration.ofSeconds(20));

            assertThat(paid.asMap()).containsOnlyKeys("shoes");
            assertThat(cluster.await(orders.counts(), SECOND).dead()).isZero();
            assertThatCode(subject::close)
                    .as("the failures have had their retry")
                    .doesNotThrowAnyException();
        });
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcknowledgeAJobOnlyAfterItsWrite(final Subject kind) {
        kind.check((cluster, subject) -> {
            final SharedMap<String, String> paid = subject.map("paid", String.class, String.class);
            final WorkQueue<String> orders = subject.queue("orders", String.class);
            final CompletableFuture<Boolean> isPaidAtTheEnd = new CompletableFuture<>();
            orders.consume(1, job -> {
                final AtomicBoolean isPaid = new AtomicBoolean();
                // The map is new, and a function needs a read first, so this takes longer than an acknowledgement.
                paid.update(job.value(), old -> "paid").thenRun(() -> isPaid.set(true));
                job.whenAcknowledged().thenRun(() -> isPaidAtTheEnd.complete(isPaid.get()));
            });
            cluster.await(orders.counts(), Subject.MINUTE);
            Subject.slowDisks(cluster, Duration.ofMillis(5));
            orders.put("shoes");

            assertThat(cluster.await(isPaidAtTheEnd, Subject.MINUTE)).isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldLeaveAFailedWriteToAHandlerThatReadsIt(final Subject kind) {
        final Map<String, Consumer<CompletionStage<Place>>> readers = Map.of(
                "exceptionally", write -> write.thenRun(() -> {}).exceptionally(failure -> null),
                "whenComplete", write -> write.whenComplete((place, failure) -> {}),
                "join",
                        write -> assertThatThrownBy(write.toCompletableFuture()::join)
                                .hasCauseInstanceOf(NotDoneException.class),
                "cancel", write -> write.toCompletableFuture().cancel(false));
        kind.check((cluster, subject) -> {
            final SharedMap<String, String> paid = smallMap(cluster, subject);
            final WorkQueue<String> orders = subject.queue("orders", String.class);
            final List<String> runs = new ArrayList<>();
            orders.consume(1, job -> {
                runs.add(job.value());
                readers.get(job.value()).accept(paid.put(job.value(), TOO_LARGE));
            });
            readers.keySet().stream().sorted().forEach(orders::put);

            cluster.runFor(Duration.ofSeconds(20));

            assertThat(runs).containsExactlyInAnyOrderElementsOf(readers.keySet());
        });
    }

    private static void publish(final SimulatedCluster cluster, final Topic<Integer> topic, final int count) {
        IntStream.range(0, count).forEach(event -> cluster.await(topic.publish("", event), Subject.MINUTE));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldDeliverAnEventAgainBeforeAnyLaterOne(final Subject kind) {
        kind.check((cluster, subject) -> {
            cluster.tolerate(DoNotRetryException.class).tolerate(IllegalStateException.class);
            final Topic<Integer> orders = subject.topic("orders", Integer.class);
            final AtomicBoolean isDown = new AtomicBoolean(true);
            final AtomicInteger failures = new AtomicInteger();
            final List<Integer> billed = new ArrayList<>();
            orders.subscribe(From.oldest(), "", (place, key, order) -> {
                if (order == 1) {
                    throw new DoNotRetryException("never to be billed");
                }
                if (order == 3 && isDown.get()) {
                    failures.incrementAndGet();
                    throw new IllegalStateException("the database is down");
                }
                billed.add(order);
            });
            publish(cluster, orders, 6);
            cluster.runFor(Duration.ofSeconds(10));
            assertThat(billed).containsExactly(0, 2);
            assertThat(failures).as("attempts with a growing pause").hasValueBetween(5, 8);
            assertThat(((TypedTopic<?>) orders).hindrance().orElseThrow().reason())
                    .contains("the database is down");

            isDown.set(false);
            cluster.runFor(Duration.ofSeconds(15));

            assertThat(billed).containsExactly(0, 2, 3, 4, 5);
            assertThat(((TypedTopic<?>) orders).hindrance()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldDeliverAnEventAgainWhoseWriteHasFailed(final Subject kind) {
        kind.check((cluster, subject) -> {
            cluster.tolerate(NotDoneException.class);
            final SharedMap<String, String> paid = smallMap(cluster, subject);
            final Topic<Integer> orders = subject.topic("orders", Integer.class);
            orders.subscribe(
                    From.oldest(), "", (place, key, order) -> paid.put("order " + order, order == 1 ? TOO_LARGE : ""));
            publish(cluster, orders, 3);
            cluster.runFor(SECOND);
            assertThat(paid.asMap()).containsOnlyKeys("order 0");

            cluster.await(paid.setLimitBytes(20_000), Subject.MINUTE);
            cluster.runFor(Duration.ofSeconds(5));

            assertThat(paid.asMap()).containsOnlyKeys("order 0", "order 1", "order 2");
        });
    }

    @ParameterizedTest
    @EnumSource
    @Tag("full")
    @Tag("virtual")
    void shouldMakeAGapOfAnEventThatTheRetentionOvertakes(final Subject kind) {
        kind.check((cluster, subject) -> {
            cluster.tolerate(IllegalStateException.class);
            final Topic<Integer> orders = subject.topic("orders", Integer.class);
            cluster.await(orders.setRetention(TopicSettings.of(Integer.class).withMaxEvents(2)), Subject.MINUTE);
            final List<String> heard = new ArrayList<>();
            orders.subscribe(From.oldest(), "", new TopicListener<>() {
                @Override
                public void onEvent(final Place place, final String key, final Integer order) {
                    if (order < 0) {
                        throw new IllegalStateException("never");
                    }
                    heard.add("order " + order);
                }

                @Override
                public void onMissed(final Place after, final Place before) {
                    heard.add("gap");
                    if (heard.size() == 1) {
                        throw new IllegalStateException("once");
                    }
                }
            });
            cluster.await(orders.publish("", -1), SECOND);
            cluster.runFor(SECOND);
            publish(cluster, orders, 4);

            cluster.runFor(Duration.ofSeconds(5));

            assertThat(heard).containsExactly("gap", "gap", "order 2", "order 3");
        });
    }
}
