/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.annotation.InternalApi;
import io.totemic.calls.Reply;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.Fence;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.MapState;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The map of a client. It encodes and decodes like that of a node, and holds no entries. */
@InternalApi
public final class RemoteMap<K, V> implements SharedMap<K, V> {
    static final Bytes ALL_KEYS = Bytes.of(new byte[0]);

    private final MapStore store;
    private final EntryCodec<K, V> codec;
    private final Duration timeout;
    private final RemoteUpdates updates;

    public RemoteMap(
            final MapStore store, final PayloadCodec<K> keys, final PayloadCodec<V> values, final Duration timeout) {
        this.store = store;
        this.timeout = timeout;
        codec = new EntryCodec<>(keys, values, false);
        updates = new RemoteUpdates(store);
    }

    private MapStore.Terms terms() {
        return store.terms(timeout, false);
    }

    private BlockingCall<K, V> blocking(final Duration limit) {
        return new RemoteCall<>(store, codec, updates, limit.compareTo(timeout) < 0 ? limit : timeout);
    }

    /** Encodes on the calling thread, and decodes where callbacks run. */
    private <A, T> CompletionStage<T> call(final Supplier<CompletableFuture<A>> send, final Function<A, T> decode) {
        final Reply<T> reply = new Reply<>();
        try {
            final CompletableFuture<A> sent = Refusals.encoded(send);
            reply.onAbandoned(() -> sent.cancel(false));
            final var unused = sent.whenCompleteAsync(
                    (answer, failure) -> {
                        try {
                            reply.deliver(decode.apply(sent.join()));
                        } catch (final Throwable thrown) {
                            reply.fail(thrown);
                        }
                    },
                    store.callbacks());
        } catch (final NotDoneException unsendable) {
            reply.fail(unsendable);
        }
        return reply;
    }

    private <T> CompletionStage<T> send(final List<Write<K, V>> writes, final Function<MapResult, T> decode) {
        return call(() -> store.write(codec.encode(writes), terms()), decode);
    }

    static <K, V> Snapshot<K, V> snapshotOf(final MapStore.Listing listing, final EntryCodec<K, V> codec) {
        return new Snapshot<>(MapState.of(listing.entries(), 0), listing.place(), Role.SERVING, codec);
    }

    private static Optional<Place> versionOf(final MapResult result) {
        return result instanceof MapResult.Written written ? Optional.of(written.version()) : Optional.empty();
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> get(final K key) {
        Objects.requireNonNull(key, "key");
        return call(() -> store.get(codec.key(key), terms()), stored -> stored.map(codec::entry));
    }

    @Override
    public CompletionStage<Snapshot<K, V>> read() {
        return call(() -> store.list(ALL_KEYS, terms()), listing -> snapshotOf(listing, codec));
    }

    @Override
    public CompletionStage<Place> put(final K key, final V value) {
        return put(key, value, Lifetime.FOREVER);
    }

    @Override
    public CompletionStage<Place> put(final K key, final V value, final Lifetime lifetime) {
        return send(List.of(Write.put(key, value).withLifetime(lifetime)), result -> versionOf(result)
                .orElseThrow());
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value) {
        return putIfAbsent(key, value, Lifetime.FOREVER);
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value, final Lifetime lifetime) {
        return send(
                List.of(Write.put(key, value).ifAbsent().withLifetime(lifetime)),
                result -> result instanceof MapResult.Unmet unmet
                        ? Optional.of(Refusals.encoded(() -> codec.entry(unmet.current())))
                        : Optional.empty());
    }

    @Override
    public CompletionStage<Optional<Place>> replace(final K key, final Place version, final V value) {
        return write(List.of(Write.put(key, value).ifVersion(version)));
    }

    @Override
    public CompletionStage<Entry<V>> update(final K key, final Function<Optional<V>, V> function) {
        return change(key, function, UnaryOperator.identity());
    }

    @Override
    public CompletionStage<Entry<V>> updateKeepingTtl(
            final K key, final Lifetime ifNew, final Function<Optional<V>, V> function) {
        Objects.requireNonNull(ifNew, "ifNew");
        return change(key, function, put -> put.withLifetime(ifNew).keepingTtl());
    }

    private CompletionStage<Entry<V>> change(
            final K key, final Function<Optional<V>, V> function, final UnaryOperator<Write<K, V>> withLifetime) {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(function, "function");
        return call(
                () -> {
                    final EncodedKey encoded = codec.key(key);
                    return updates.add(encoded, terms(), store.callbacks(), current -> {
                        final V value =
                                function.apply(Optional.ofNullable(current).map(codec::value));
                        final Write<K, V> put = withLifetime.apply(Write.put(key, value));
                        return new Update.Decision<Entry<V>>(
                                Refusals.encoded(() -> codec.change(encoded, put)),
                                version -> new Entry<>(value, version));
                    });
                },
                Function.<Entry<V>>identity());
    }

    @Override
    public CompletionStage<Boolean> remove(final K key) {
        return send(List.of(Write.<K, V>remove(key).ifPresent()), MapResult.Written.class::isInstance);
    }

    @Override
    public CompletionStage<Boolean> remove(final K key, final Place version) {
        return send(List.of(Write.<K, V>remove(key).ifVersion(version)), MapResult.Written.class::isInstance);
    }

    @Override
    public CompletionStage<Optional<Place>> write(final List<Write<K, V>> writes) {
        return send(List.copyOf(writes), RemoteMap::versionOf);
    }

    @Override
    public Optional<Place> writeAndWait(final List<Write<K, V>> writes, final Duration limit) {
        if (limit.isNegative()) {
            throw new IllegalArgumentException("the timeout is " + limit + ", must not be negative");
        }
        return versionOf(blocking(limit).write(Refusals.encoded(() -> codec.encode(writes))));
    }

    @Override
    public FencedMap<K, V> fencedBy(final String name, final Place token) {
        return new FencedMap<>(this, this::sendFenced, name, token);
    }

    @Override
    public CompletionStage<?> removeFence(final String name) {
        final Fence removal = Fence.removalOf(name);
        return call(() -> store.write(codec.encode(List.of()).fencedBy(removal), terms()), result -> null);
    }

    private CompletionStage<MapResult> sendFenced(final List<Write<K, V>> writes, final Fence fence) {
        return call(() -> store.write(codec.encode(writes).fencedBy(fence), terms()), Function.<MapResult>identity());
    }

    @Override
    public Subscription watch(final K key, final Consumer<Optional<Entry<V>>> listener) {
        Objects.requireNonNull(listener, "listener");
        return RemoteWatch.ofKey(
                store,
                codec.key(Objects.requireNonNull(key, "key")),
                (same, stored) -> listener.accept(stored.map(codec::entry)));
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        Objects.requireNonNull(listener, "listener");
        final String text = Snapshot.textOf(prefix);
        // A codec of the application need not keep keys with one prefix together.
        final Bytes first = codec.keys() instanceof SerializedPayloads<K>
                ? codec.key(prefix).bytes()
                : ALL_KEYS;
        return RemoteWatch.ofPrefix(store, first, (bytes, stored) -> codec.readableKey(bytes)
                .filter(key -> key instanceof String name && name.startsWith(text))
                .ifPresent(key -> listener.accept(key, stored.map(codec::entry))));
    }

    @Override
    public ConcurrentMap<K, V> asMap() {
        return new BlockingMap<>(() -> blocking(timeout));
    }

    @Override
    public CompletionStage<?> destroy() {
        return call(() -> store.destroy(terms()).thenRun(store::close), Function.<Void>identity());
    }

    @Override
    public boolean isClosed() {
        return store.isClosed();
    }

    @Override
    public void close() {
        store.close();
    }
}
