/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.ActorAttributes;
import org.apache.pekko.stream.DelayOverflowStrategy;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.RestartSettings;
import org.apache.pekko.stream.Supervision;
import org.apache.pekko.stream.javadsl.BroadcastHub;
import org.apache.pekko.stream.javadsl.RestartSource;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** The timed operators of streams, and the ways in which streams handle failures; see {@link ActorPatterns}. */
final class StreamPatterns {

    private static final Duration SHORT = ofMillis(50);
    private static final Duration LONG = ofSeconds(20);

    private StreamPatterns() {}

    static List<PekkoPattern> all() {
        return List.of(
                timed(
                        "throttle",
                        "[1, 2, 3, 4, 5] after 150 ms",
                        () -> Source.range(1, 5).throttle(1, SHORT)),
                timed(
                        "delay",
                        "[1, 2] after 150 ms",
                        () -> Source.range(1, 2).delay(ofMillis(160), DelayOverflowStrategy.backpressure())),
                timed(
                        "initial delay",
                        "[1] after 150 ms",
                        () -> Source.single(1).initialDelay(ofMillis(160))),
                of(
                        "grouped within",
                        "[[1]]",
                        () -> Source.single(1)
                                .concat(Source.never())
                                .groupedWithin(10, SHORT)
                                .take(1)),
                of("take within", "[]", () -> Source.never().takeWithin(SHORT)),
                of(
                        "drop within",
                        "[tick]",
                        () -> Source.tick(Duration.ZERO, SHORT, "tick")
                                .dropWithin(ofMillis(200))
                                .take(1)),
                of(
                        "keep alive",
                        "[ping, ping]",
                        () -> Source.<String>never()
                                .keepAlive(SHORT, () -> "ping")
                                .take(2)),
                of(
                        "idle timeout",
                        "[idle]",
                        () -> Source.<String>never().idleTimeout(SHORT).recover(TimeoutException.class, () -> "idle")),
                of(
                        "completion timeout",
                        "[late]",
                        () -> Source.<String>never()
                                .completionTimeout(SHORT)
                                .recover(TimeoutException.class, () -> "late")),
                of(
                        "map async",
                        "[1, 2, 3]",
                        () -> Source.range(1, 3)
                                .mapAsync(
                                        3,
                                        number -> CompletableFuture.supplyAsync(
                                                () -> number,
                                                CompletableFuture.delayedExecutor(
                                                        60 - 20L * number, TimeUnit.MILLISECONDS)))),
                of("recover", "[6, 0]", () -> quotients().recover(ArithmeticException.class, () -> 0)),
                of(
                        "resume a stream",
                        "[6, 3]",
                        () -> quotients()
                                .withAttributes(
                                        ActorAttributes.withSupervisionStrategy(Supervision.getResumingDecider()))),
                of(
                        "restart with jitter",
                        "[6, 6, 6]",
                        () -> RestartSource.onFailuresWithBackoff(
                                        RestartSettings.create(SHORT, LONG, 0.2), StreamPatterns::quotients)
                                .take(3)),
                // Without a reset the second restart would be one too many.
                of(
                        "restart whose count is reset",
                        "[1, 1, 1, 1]",
                        () -> RestartSource.withBackoff(
                                        RestartSettings.create(SHORT, LONG, 0).withMaxRestarts(1, SHORT),
                                        () -> Source.single(1).initialDelay(ofMillis(200)))
                                .take(4)),
                of(
                        "blocking stage",
                        "[1, 2]",
                        () -> Source.range(1, 2)
                                .map(number -> {
                                    Thread.sleep(SHORT.toMillis());
                                    return number;
                                })
                                .addAttributes(ActorAttributes.dispatcher("pekko.actor.default-blocking-io-dispatcher"))
                                .async()),
                new PekkoPattern(
                        "hub",
                        "[1, 2, 3]",
                        context -> Source.range(1, 3)
                                .concat(Source.never())
                                .runWith(BroadcastHub.of(Integer.class), context.getSystem())
                                .take(3)
                                .runWith(Sink.seq(), context.getSystem())));
    }

    private static Source<Integer, NotUsed> quotients() {
        return Source.from(List.of(1, 0, 2)).map(divisor -> 6 / divisor);
    }

    private static <T> PekkoPattern of(final String name, final String outcome, final Supplier<Source<T, ?>> source) {
        return new PekkoPattern(
                name, outcome, context -> source.get().runWith(Sink.seq(), Materializer.createMaterializer(context)));
    }

    private static <T> PekkoPattern timed(
            final String name, final String outcome, final Supplier<Source<T, ?>> source) {
        return new PekkoPattern(name, outcome, context -> {
            final long beganNs = System.nanoTime();
            return source.get()
                    .runWith(Sink.seq(), context.getSystem())
                    .thenApply(
                            all -> all + " after " + Math.min(150, (System.nanoTime() - beganNs) / 1_000_000) + " ms");
        });
    }
}
