/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.PayloadCodec;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** One map of a {@link SharedStore}. Its codec gives the keys of the whole store, so writes pass through unchanged. */
final class SectionStore<K, V> implements MapStore<K, V> {

    private final class Call implements BlockingCall<K, V> {
        private final BlockingCall<String, byte[]> ofWhole;

        private Call(final BlockingCall<String, byte[]> ofWhole) {
            this.ofWhole = ofWhole;
        }

        @Override
        public EntryCodec<K, V> codec() {
            return codec;
        }

        @Override
        public Optional<Stored> find(final EncodedKey key) {
            return ofWhole.find(key);
        }

        @Override
        public int size() {
            return ofWhole.count(span.prefix());
        }

        @Override
        public Snapshot<K, V> readInOrder() {
            return sectionOf(ofWhole.readAtLeast(span.prefix()));
        }

        @Override
        public MapResult write(final EncodedWrites writes) {
            return ofWhole.write(writes);
        }

        @Override
        public List<MapResult> writeEach(final List<EncodedWrites> all) {
            return ofWhole.writeEach(all);
        }

        @Override
        public <T> T update(final EncodedKey key, final Function<Stored, Decision<T>> function) {
            return ofWhole.update(key, function);
        }
    }

    private final MapStore<String, byte[]> whole;
    private final SectionKeys<K> keys;
    private final EntryCodec<K, V> codec;
    private final Span span;

    SectionStore(final MapStore<String, byte[]> whole, final SectionKeys<K> keys, final PayloadCodec<V> values) {
        this.whole = whole;
        this.keys = keys;
        codec = new EntryCodec<>(keys, values, false);
        span = Span.of(keys.bytesOfPrefix());
    }

    private Snapshot<K, V> sectionOf(final Snapshot<?, ?> store) {
        final SortedMap<Bytes, Stored> entries = span.in(store.state().entries());
        return new Snapshot<>(() -> entries, store.place(), store.role(), codec);
    }

    private Optional<Entry<V>> decoded(final Optional<Entry<byte[]>> entry) {
        return entry.map(raw -> codec.entry(new Stored(Bytes.of(raw.value()), raw.version(), Stored.NEVER, null)));
    }

    private String textOf(final K prefix) {
        return keys.prefix() + EntryCodec.textOf(prefix);
    }

    @Override
    public EntryCodec<K, V> codec() {
        return codec;
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> get(final Supplier<EncodedKey> key) {
        return whole.get(key).thenApply(this::decoded);
    }

    @Override
    public CompletionStage<Snapshot<K, V>> read() {
        return whole.readAtLeast(new Range<>(keys.prefix(), Optional.empty(), Integer.MAX_VALUE))
                .thenApply(this::sectionOf);
    }

    @Override
    public CompletionStage<Snapshot<K, V>> readAtLeast(final Range<K> range) {
        return whole.readAtLeast(
                        new Range<>(textOf(range.prefix()), range.after().map(keys::inStore), range.limit()))
                .thenApply(this::sectionOf);
    }

    @Override
    public CompletionStage<Integer> countPrefix(final K prefix) {
        return whole.countPrefix(textOf(prefix));
    }

    @Override
    public Optional<Stored> recent(final EncodedKey key) {
        return whole.recent(key);
    }

    @Override
    public <T> CompletionStage<T> write(final Supplier<EncodedWrites> writes, final Function<MapResult, T> result) {
        return whole.write(writes, result);
    }

    @Override
    public <T> CompletionStage<T> transact(final Work<T> work) {
        return whole.transact(work);
    }

    @Override
    public <T> T transactAndWait(final Work<T> work, final Optional<PendingWrite> write) {
        return whole.transactAndWait(work, write);
    }

    @Override
    public Object identity() {
        return whole.identity();
    }

    @Override
    public Optional<OpenTerms> terms() {
        return whole.terms();
    }

    @Override
    public BlockingCall<K, V> blocking(final Duration limit, final Optional<PendingWrite> write) {
        return new Call(whole.blocking(limit, write));
    }

    @Override
    public Subscription watch(final Supplier<EncodedKey> key, final Consumer<Optional<Entry<V>>> listener) {
        return whole.watch(key, entry -> listener.accept(decoded(entry)));
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        return whole.watchPrefix(textOf(prefix), (key, entry) -> listener.accept(keys.fromStore(key), decoded(entry)));
    }

    @Override
    public Subscription watchChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        return whole.watchChanges(
                textOf(prefix), since, changes -> listener.accept(changes.as(keys::fromStore, codec)));
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return refused("the maps of a store share one limit: call setLimitBytes on the store");
    }

    @Override
    public CompletionStage<?> destroy() {
        return refused("a map of a store is destroyed only with that store: use asMap().clear() to empty it");
    }

    private static CompletionStage<Void> refused(final String why) {
        return CompletableFuture.failedStage(new NotDoneException(Reason.REFUSED, why));
    }

    @Override
    public boolean isClosed() {
        return whole.isClosed();
    }

    @Override
    public void close() {}
}
