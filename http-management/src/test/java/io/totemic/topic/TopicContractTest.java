/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.client.Coordinator;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.management.ClientSite;
import io.totemic.queue.DoNotRetryException;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Page;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.reactivestreams.tck.TestEnvironment;
import org.reactivestreams.tck.flow.FlowPublisherVerification;

/** What a topic promises to listeners and streams, on a real node and on its client. */
@Tag("full")
@Timeout(120)
final class TopicContractTest {
    private static final AtomicInteger TOPICS = new AtomicInteger();
    private static EmbeddedNode node;
    private static TotemicClient client;

    /** The Reactive Streams TCK. */
    public static final class Verification extends FlowPublisherVerification<TopicEvent<Long>> {
        private static final int EVENTS = 3_000;

        private final Topic<Long> topic;
        private final Topic<Long> closed;
        private final List<Place> places = new ArrayList<>();

        Verification(final Coordinator subject) {
            super(new TestEnvironment(5_000, 50, 50));
            topic = fresh(subject);
            places.add(topic.lastPlace().toCompletableFuture().join());
            places.addAll(fill(topic, EVENTS));
            closed = fresh(subject);
            closed.close();
        }

        /** Tests that ask for more elements cancel long before they have had these. */
        @Override
        public Flow.Publisher<TopicEvent<Long>> createFlowPublisher(final long elements) {
            final TopicPublisher<Long> endless = topic.publisher(From.oldest(), "");
            return elements > EVENTS ? endless : endless.until(places.get((int) elements));
        }

        @Override
        public Flow.Publisher<TopicEvent<Long>> createFailedFlowPublisher() {
            return closed.publisher(From.now(), "");
        }
    }

    @BeforeAll
    static void start(@TempDir final Path directory) throws Exception {
        final ClientSite site = new ClientSite(directory);
        node = site.node;
        client = site.client().connect();
    }

    @AfterAll
    static void stop() {
        client.close();
        node.close();
    }

    static List<Coordinator> subjects() {
        return List.of(node, client);
    }

    private static Topic<Long> fresh(final Coordinator subject) {
        final String name = "topic " + TOPICS.incrementAndGet();
        final Topic<Long> ofNode = node.topic(name, Long.class);
        return subject.equals(node) ? ofNode : subject.topic(name, Long.class);
    }

    private static List<Place> fill(final Topic<Long> topic, final int count) {
        final var calls = LongStream.range(0, count)
                .mapToObj(value -> topic.publish("a", value).toCompletableFuture())
                .toList();
        return calls.stream().map(CompletableFuture::join).toList();
    }

    /** The TCK's "untested" methods do nothing but skip. Any other skip fails here, also that of an optional rule. */
    @TestFactory
    Stream<DynamicTest> shouldPassTheReactiveStreamsTck() {
        final List<Method> rules = Stream.of(Verification.class.getMethods())
                .filter(method -> method.getName().matches("(required|optional|stochastic)_.*"))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
        assertThat(rules).hasSize(31);
        return subjects().stream().flatMap(subject -> {
            final Verification tck = new Verification(subject);
            return rules.stream()
                    .map(rule ->
                            DynamicTest.dynamicTest(subject.getClass().getSimpleName() + " " + rule.getName(), () -> {
                                tck.setUp();
                                rule.invoke(tck);
                            }));
        });
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldFeedPekkoStreams(final Coordinator subject) throws Exception {
        final Topic<Long> topic = fresh(subject);
        final List<Place> places = fill(topic, 2_000);
        final Place last = topic.lastPlace().toCompletableFuture().get();
        fill(topic, 1);

        final CompletionStage<List<Place>> streamed = JavaFlowSupport.Source.fromPublisher(
                        topic.publisher(From.oldest(), "a").until(last))
                .map(event -> ((TopicEvent.Published<Long>) event).place())
                .runWith(Sink.seq(), node.totemic().system());
        assertThat(streamed.toCompletableFuture().get()).isSorted().isEqualTo(places);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldServeListenersThatBlockThrowAndCallBackIn(final Coordinator subject) throws Exception {
        final Topic<Long> topic = fresh(subject);
        final Semaphore unblocked = new Semaphore(0);
        final BlockingQueue<Long> slow = new LinkedBlockingQueue<>();
        final CompletableFuture<Long> counted = new CompletableFuture<>();
        topic.subscribe(From.now(), "", (place, key, value) -> {
            unblocked.acquireUninterruptibly();
            slow.add(value);
        });
        topic.subscribe(From.now(), "", (place, key, value) -> {
            if (value < 2) {
                topic.publish(key, value + 1).toCompletableFuture().join();
                throw new AssertionError("of a careless listener", new DoNotRetryException("published"));
            }
            counted.complete(value);
        });
        fill(topic, 1);

        assertThat(counted.get()).isEqualTo(2);
        unblocked.release(3);
        assertThat(List.of(slow.take(), slow.take(), slow.take())).containsExactly(0L, 1L, 2L);
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldDeliverNothingAfterAListenerHasClosedTheTopic(final Coordinator subject) throws Exception {
        final Topic<Long> topic = fresh(subject);
        final BlockingQueue<String> told = new LinkedBlockingQueue<>();
        fill(topic, 3);
        topic.subscribe(From.oldest(), "", new TopicListener<Long>() {
            @Override
            public void onEvent(final Place place, final String key, final Long value) {
                told.add(key + value);
                topic.close();
            }

            @Override
            public void onEnded(final Throwable cause) {
                told.add(cause.getMessage());
            }
        });
        assertThat(List.of(told.take(), told.take())).containsExactly("a0", "REFUSED: the topic is closed");
    }

    @Test
    void shouldDeclareAValueOfAnotherTypeAsAGap() throws Exception {
        final Topic<Long> numbers = node.topic("mixed", Long.class);
        final Place text = client.topic("mixed", String.class)
                .publish("a", "no number")
                .toCompletableFuture()
                .get();
        final Place number = fill(numbers, 1).get(0);

        final CompletionStage<List<TopicEvent<Long>>> streamed = JavaFlowSupport.Source.fromPublisher(
                        numbers.publisher(From.oldest(), "").until(number))
                .runWith(Sink.seq(), node.totemic().system());
        assertThat(streamed.toCompletableFuture().get())
                .isEqualTo(List.of(
                        new TopicEvent.Missed<Long>(Page.justBefore(text), number),
                        new TopicEvent.Published<>(number, "a", 0L)));
    }

    @ParameterizedTest(autoCloseArguments = false)
    @MethodSource("subjects")
    void shouldNameTheMistakesOfCallers(final Coordinator subject) {
        assertThat(subject.topic("same", Long.class)).isSameAs(subject.topic("same", Long.class));
        assertThatThrownBy(() -> subject.topic("same", String.class)).hasMessageContaining("is open with");
        assertThatThrownBy(() -> subject.topic("n".repeat(115), Long.class)).hasMessageContaining("at most 114 bytes");
        assertThatThrownBy(() -> fresh(subject).publish("k".repeat(1_025), 1L)).hasMessageContaining("1024 bytes");
    }
}
