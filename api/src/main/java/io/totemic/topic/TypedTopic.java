/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.async.FailedWrites;
import io.totemic.async.Gate;
import io.totemic.async.Hindrance;
import io.totemic.async.SharedHandle;
import io.totemic.map.EntryCodec;
import io.totemic.map.GatedSubscription;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.map.Transaction;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Message;
import io.totemic.replicated.Place;
import io.totemic.topic.data.StoredEvent;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.function.Consumer;

/** What the topics of nodes and clients share: the codec, and the subscribers. */
@InternalApi
public sealed class TypedTopic<T> implements Topic<T> permits ReplicatedTopic {
    private final String name;
    private final TopicStore store;
    private final PayloadCodec<T> codec;
    private final Cursors cursors;
    private final Set<Listening<T>> listeners = ConcurrentHashMap.newKeySet();
    private final Activities activities;
    private final FailedWrites failures;
    private final SharedHandle sharing = new SharedHandle();

    public TypedTopic(
            final String name, final TopicStore store, final PayloadCodec<T> codec, final Activities activities) {
        this.name = name;
        this.store = store;
        this.codec = codec;
        this.activities = activities;
        failures = new FailedWrites(TopicStore.KIND.noun(), name, activities.writes());
        cursors = new Cursors(store);
    }

    @Override
    public CompletionStage<Place> publish(final String key, final T value) {
        final Bytes encodedKey = keyOf(key);
        Objects.requireNonNull(value, "value");
        return failures.watch(Refusals.unlessUnsendable(() -> store.publish(encodedKey, encode(value))));
    }

    @Override
    public Place publishAndWait(final String key, final T value) {
        final Bytes encodedKey = keyOf(key);
        Objects.requireNonNull(value, "value");
        return store.publishAndWait(encodedKey, encode(value));
    }

    @Override
    public void publish(final Transaction transaction, final String key, final T value) {
        final var _ = keyOf(key);
        Objects.requireNonNull(value, "value");
        if (isClosed()) {
            throw new NotDoneException(Reason.REFUSED, "topic " + name + " is closed or destroyed: open it again");
        }
        transaction.send(Message.event(name, key, encode(value)), activities);
    }

    private static Bytes keyOf(final String key) {
        return StoredEvent.keyOf(Objects.requireNonNull(key, "key"));
    }

    private Bytes encode(final T value) {
        return TopicStore.checked(Refusals.encoded(() -> EntryCodec.encode(codec, value)));
    }

    private T decode(final Bytes value) {
        return Objects.requireNonNull(EntryCodec.decode(codec, value), "the codec has returned null");
    }

    @Override
    public Subscription subscribe(final From from, final String prefix, final TopicListener<? super T> listener) {
        final Gate gate = new Gate();
        final Listening<T> subscriber =
                new Listening<>(name, store, gate, Objects.requireNonNull(listener, "listener"));
        final Cursor<T> cursor = start(rangeOf(from, prefix), subscriber, subscriber::onStarted);
        listeners.add(subscriber);
        return new GatedSubscription(gate, () -> {
                    cursor.cancel();
                    listeners.remove(subscriber);
                })
                .listedIn(activities, Activities.Kind.LISTENER, store::isClosed);
    }

    @Override
    public TopicPublisher<T> publisher(final From from, final String prefix) {
        final Cursor.Range endless = rangeOf(from, prefix);
        return new TopicPublisher<>() {
            @Override
            public void subscribe(final Flow.Subscriber<? super TopicEvent<T>> subscriber) {
                start(endless, subscriber, after -> {});
            }

            @Override
            public Flow.Publisher<TopicEvent<T>> until(final Place last) {
                final Cursor.Range range = new Cursor.Range(name, from, endless.prefix(), Optional.of(last));
                return subscriber -> start(range, subscriber, after -> {});
            }
        };
    }

    private Cursor.Range rangeOf(final From from, final String prefix) {
        return new Cursor.Range(
                name,
                Objects.requireNonNull(from, "from"),
                StoredEvent.keyOf(Objects.requireNonNull(prefix, "prefix")),
                Optional.empty());
    }

    private Cursor<T> start(
            final Cursor.Range range,
            final Flow.Subscriber<? super TopicEvent<T>> subscriber,
            final Consumer<Place> onStarted) {
        final Cursor<T> cursor = new Cursor<>(
                store, cursors, range, this::decode, Objects.requireNonNull(subscriber, "subscriber"), onStarted);
        cursor.start();
        return cursor;
    }

    @Override
    public CompletionStage<Place> lastPlace() {
        return store.lastPlace();
    }

    @Override
    public CompletionStage<Void> setRetention(final TopicSettings<?> bounds) {
        return failures.watch(store.setLimits(bounds.bounds()));
    }

    @Override
    public CompletionStage<Void> destroy() {
        return failures.watch(store.destroy());
    }

    /** Why the subscribers of this handle get nothing; empty if nothing is known to be wrong. */
    @InternalApi
    public Optional<Hindrance> hindrance() {
        if (isClosed()) {
            return Optional.of(new Hindrance("the topic is closed", Hindrance.Kind.GONE));
        }
        return store.hindrance()
                .or(() -> listeners.stream()
                        .flatMap(each -> each.obstacle().stream())
                        .findFirst()
                        .map(why -> new Hindrance(why, Hindrance.Kind.FAILING)));
    }

    @Override
    public boolean isClosed() {
        return store.isClosed();
    }

    @Override
    public void close() {
        sharing.release(store::close);
    }

    @InternalApi
    public SharedHandle sharing() {
        return sharing;
    }
}
