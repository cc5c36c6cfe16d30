/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.calls.LocalCalls;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import io.totemic.spi.OpenStates;
import io.totemic.topic.From;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.Page;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.pekko.Done;

/**
 * One handle of the application on the topic of its node. Its end stops only its own subscribers. Safe from any thread.
 */
final class TopicHandle implements TopicStore {

    private static final String CLOSED = "the topic is closed";

    private final OpenStates.Use<ProxyTopic> use;
    private final ProxyTopic topic;
    private final LocalCalls meter;
    private final List<Runnable> followers = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    TopicHandle(final OpenStates.Use<ProxyTopic> use, final LocalCalls meter) {
        this.meter = meter;
        this.use = use;
        topic = use.state();
    }

    /** A topic that is closed itself refuses with a better reason. */
    private ProxyTopic open() {
        if (isClosed && !topic.isClosed()) {
            throw new NotDoneException(Reason.REFUSED, CLOSED);
        }
        return topic;
    }

    private <T> CompletionStage<T> call(final Function<ProxyTopic, CompletionStage<T>> call) {
        return isClosed ? Refusals.unlessUnsendable(() -> call.apply(open())) : call.apply(topic);
    }

    @Override
    public CompletionStage<Place> publish(final Bytes key, final Bytes value) {
        return meter.follow(LocalCalls.Kind.TOPIC_PUBLISH, () -> call(open -> open.publish(key, value)));
    }

    @Override
    public Place publishAndWait(final Bytes key, final Bytes value) {
        return meter.await(LocalCalls.Kind.TOPIC_PUBLISH, () -> open().publishAndWait(key, value));
    }

    @Override
    public CompletionStage<Place> lastPlace() {
        return call(ProxyTopic::lastPlace);
    }

    @Override
    public CompletionStage<Void> destroy() {
        return call(ProxyTopic::destroy);
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return call(open -> open.setLimits(limits));
    }

    @Override
    public CompletableFuture<Page> read(final From from, final Bytes prefix) {
        return topic.read(from, prefix);
    }

    @Override
    public Subscription follow(final Runnable onChanged) {
        followers.add(onChanged);
        final Subscription following = topic.follow(onChanged);
        return () -> {
            followers.remove(onChanged);
            following.close();
        };
    }

    @Override
    public Subscription showSubscribers(final Supplier<List<Place>> places) {
        return topic.showSubscribers(places);
    }

    @Override
    public void after(final Duration delay, final Runnable task) {
        topic.after(delay, task);
    }

    @Override
    public Executor callbacks() {
        return topic.callbacks();
    }

    @Override
    public Optional<String> ended() {
        return topic.ended().or(() -> isClosed ? Optional.of(CLOSED) : Optional.empty());
    }

    @Override
    public boolean isClosed() {
        return isClosed || topic.isClosed();
    }

    /** While the topic does not serve, only its end makes the pending calls fail in time. */
    @Override
    public void close() {
        isClosed = true;
        if (use.release(topic.obstacle().isEmpty())) {
            followers.forEach(Runnable::run);
        }
    }

    /** After {@link #close}: completes when the calls of this handle are answered, or when the replica has stopped. */
    CompletionStage<Done> whenOver() {
        return topic.isClosed() ? topic.whenStopped() : topic.lastPlace().handle((last, failure) -> Done.getInstance());
    }
}
