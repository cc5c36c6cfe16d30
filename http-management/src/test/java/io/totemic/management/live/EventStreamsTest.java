/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.totemic.management.live.EventStreams.Latest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class EventStreamsTest {

    private static final Source<Object, ?> BEATS = Source.tick(Duration.ZERO, Duration.ofMillis(100), "beat");

    private ActorSystem<Void> system;

    @BeforeAll
    void start() {
        system = ActorSystem.create(
                Behaviors.empty(),
                "streams-test",
                ConfigFactory.parseString("pekko.loglevel = WARNING").withFallback(ConfigFactory.load()));
    }

    @AfterAll
    void stop() {
        system.terminate();
    }

    @Test
    void shouldSendTheLatestValueOnce() throws Exception {
        final AtomicInteger asked = new AtomicInteger();
        final ByteString first = ByteString.fromString("a");
        final ByteString second = ByteString.fromString("b");
        final List<ByteString> received = new EventStreams(BEATS)
                .ofLatest(() -> CompletableFuture.completedFuture(
                        asked.incrementAndGet() < 3 ? new Latest(7, first) : new Latest(8, second)))
                .take(3)
                .runWith(Sink.seq(), system)
                .toCompletableFuture()
                .get(10, TimeUnit.SECONDS);

        assertThat(received).containsExactly(ServerSentEvent.RETRY, first, second);
        assertThat(asked).hasValueGreaterThanOrEqualTo(3);
    }

    @Test
    void shouldCutOffAListenerThatReadsNothing() {
        final EventStreams streams = new EventStreams(BEATS, Duration.ofMillis(300));
        final AtomicInteger made = new AtomicInteger();
        final Source<ByteString, ?> events =
                streams.of(() -> () -> List.of(ByteString.fromInts(made.incrementAndGet())));

        assertThatThrownBy(() -> events.mapAsync(1, event -> new CompletableFuture<ByteString>())
                        .runWith(Sink.ignore(), system)
                        .toCompletableFuture()
                        .get(10, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasRootCauseInstanceOf(TimeoutException.class);
        // What waits for it is bounded.
        assertThat(made).hasValueLessThan(10);
    }

    @Test
    void shouldEndAllStreams() throws Exception {
        final EventStreams streams = new EventStreams(BEATS);
        final CompletableFuture<?> end =
                streams.of(() -> List::of).runWith(Sink.ignore(), system).toCompletableFuture();

        streams.stop();

        assertThat(end.get(10, TimeUnit.SECONDS)).isNotNull();
    }
}
