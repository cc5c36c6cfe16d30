/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.live;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.japi.function.Creator;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/**
 * Server-sent events for any number of listeners. Each asks for what is new when it has sent the last news, so a slow
 * one receives less often, and one that reads nothing is cut off. Safe from any thread.
 */
public final class EventStreams {

    /** More are refused. */
    private static final int LISTENERS_MAX = 500;

    private static final Duration SILENCE_MAX = Duration.ofSeconds(15);

    /** Time for which a listener may take nothing although something waits for it. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final SharedKillSwitch end = KillSwitches.shared("totemic-listeners");
    private final AtomicInteger listeners = new AtomicInteger();
    private final Duration patience;
    private final Source<Object, ?> beats;

    /** Streams that nobody listens to yet; each listener looks for news with each of its {@code beats}. */
    public EventStreams(final Source<Object, ?> beats) {
        this(beats, PATIENCE);
    }

    EventStreams(final Source<Object, ?> beats, final Duration patience) {
        this.beats = beats;
        this.patience = patience;
    }

    /** Whether another listener may come. */
    public boolean hasRoom() {
        return listeners.get() < LISTENERS_MAX;
    }

    /**
     * A stream of what {@code news} returns from time to time.
     *
     * @param news creates, for each listener, a function that returns what is new since its last call
     */
    public Source<ByteString, NotUsed> of(final Supplier<Supplier<List<ByteString>>> news) {
        return stream(beats.statefulMapConcat((Creator<Function<Object, Iterable<ByteString>>>) () -> {
            final Supplier<List<ByteString>> next = news.get();
            return tick -> next.get();
        }));
    }

    /** An event that replaces the one with the number before. */
    public record Latest(long number, ByteString event) {}

    /** A stream of the latest event, which leaves out those that were replaced before the listener could take them. */
    public Source<ByteString, NotUsed> ofLatest(final Supplier<CompletionStage<Latest>> latest) {
        return stream(beats.mapAsync(1, tick -> latest.get()).statefulMapConcat((Creator<
                        Function<Latest, Iterable<ByteString>>>)
                () -> {
                    final long[] last = {-1};
                    return value -> {
                        final boolean isNew = value.number() != last[0];
                        last[0] = value.number();
                        return isNew ? List.of(value.event()) : List.of();
                    };
                }));
    }

    private Source<ByteString, NotUsed> stream(final Source<ByteString, ?> events) {
        return Source.lazySource(() -> {
                    listeners.incrementAndGet();
                    return Source.single(ServerSentEvent.RETRY)
                            .concat(events)
                            .keepAlive(SILENCE_MAX, () -> ServerSentEvent.COMMENT)
                            .backpressureTimeout(patience)
                            .via(end.flow())
                            .watchTermination((ignored, ended) -> {
                                ended.whenCompleteAsync((done, failure) -> listeners.decrementAndGet(), Runnable::run);
                                return NotUsed.getInstance();
                            });
                })
                .mapMaterializedValue(ignored -> NotUsed.getInstance());
    }

    /** Ends all streams. */
    public void stop() {
        end.shutdown();
    }
}
