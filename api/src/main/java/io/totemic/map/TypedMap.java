/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.NamePrefix;
import io.totemic.annotation.InternalApi;
import io.totemic.async.Activities;
import io.totemic.async.Deadline;
import io.totemic.async.FailedWrites;
import io.totemic.async.Gate;
import io.totemic.async.PendingWrite;
import io.totemic.async.SharedHandle;
import io.totemic.lock.FencedLock;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Sums;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The map of nodes and clients alike: it checks and encodes each call, and decodes the answer of its store. */
@InternalApi
public sealed class TypedMap<K, V> extends TransactedMap<K, V> implements SharedMap<K, V> permits ReplicatedMap {

    final Activities activities;
    final NamePrefix namePrefix;

    private final FenceNames fenceNames;
    private final FailedWrites failures;
    private final SharedHandle sharing = new SharedHandle();

    public TypedMap(
            final String name, final MapStore<K, V> store, final Activities activities, final NamePrefix prefix) {
        super(name, store);
        namePrefix = prefix;
        fenceNames = new FenceNames(prefix);
        failures = new FailedWrites(MapStore.KIND.noun(), name, activities.writes());
        this.activities = activities;
    }

    /** Encodes now if the codec is known, because the caller may change its objects after the call. */
    private <A> Supplier<A> encoded(final Function<EntryCodec<K, V>, A> encode) {
        if (store.codec() == null) {
            return () -> encode.apply(store.codec());
        }
        final A bytes = encode.apply(store.codec());
        return () -> bytes;
    }

    private Supplier<EncodedKey> keyOf(final K key) {
        return encoded(codec -> codec.key(key));
    }

    final <T> CompletionStage<T> send(
            final Function<EntryCodec<K, V>, EncodedWrites> encode, final Function<MapResult, T> result) {
        RunningFunctions.requireNoneOn(store.codec(), encode);
        final boolean isUnderLock = store.isCallerUnderLock();
        return failures.watch(Refusals.unlessUnsendable(() ->
                store.write(encoded(codec -> prepared(codec, encode.apply(codec), isUnderLock)), result)));
    }

    private EncodedWrites prepared(
            final EntryCodec<K, V> codec, final EncodedWrites writes, final boolean isUnderLock) {
        final boolean isGuarded = isUnderLock || writes.fence() != null;
        return (isGuarded ? codec.checked(writes, true) : writes).completedIfKnown(store::recent);
    }

    private <T> CompletionStage<T> send(final List<Write<K, V>> writes, final Function<MapResult, T> result) {
        return send(codec -> codec.encode(writes), result);
    }

    static Optional<Place> versionOf(final MapResult result) {
        return result instanceof MapResult.Written written ? Optional.of(written.version()) : Optional.empty();
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> get(final K key) {
        Objects.requireNonNull(key, "key");
        return Refusals.unlessUnsendable(() -> store.get(keyOf(key)));
    }

    @Override
    public CompletionStage<Snapshot<K, V>> read() {
        Transaction.requireNone();
        return store.read();
    }

    /** See {@link MapStore#readSome}. */
    @InternalApi
    public CompletionStage<Snapshot<K, V>> readSome() {
        return store.readSome();
    }

    @Override
    public CompletionStage<Map<K, Entry<V>>> readPrefix(final K prefix) {
        return readPage(prefix, Integer.MAX_VALUE).thenApply(all -> all);
    }

    @Override
    public CompletionStage<SequencedMap<K, Entry<V>>> readPage(final K prefix, final int limit) {
        return read(Range.of(prefix, Optional.empty(), limit));
    }

    @Override
    public CompletionStage<SequencedMap<K, Entry<V>>> readPage(final K prefix, final K after, final int limit) {
        return read(Range.after(prefix, after, limit));
    }

    private CompletionStage<SequencedMap<K, Entry<V>>> read(final Range<K> range) {
        Transaction.requireNone();
        return store.readAtLeast(range).thenApply(found -> found.entriesOf(range));
    }

    @Override
    public CompletionStage<Integer> countPrefix(final K prefix) {
        final var _ = EntryCodec.textOf(prefix);
        Transaction.requireNone();
        return store.countPrefix(prefix);
    }

    @Override
    public CompletionStage<Place> put(final K key, final V value) {
        return put(key, value, Lifetime.FOREVER);
    }

    @Override
    public CompletionStage<Place> put(final K key, final V value, final Lifetime lifetime) {
        return send(
                List.of(Write.put(key, value).withLifetime(lifetime)),
                result -> versionOf(result).orElseThrow());
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value) {
        return putIfAbsent(key, value, Lifetime.FOREVER);
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> putIfAbsent(final K key, final V value, final Lifetime lifetime) {
        return send(
                List.of(Write.put(key, value).ifAbsent().withLifetime(lifetime)),
                result ->
                        result instanceof MapResult.Unmet unmet ? store.codec().unmet(key, unmet) : Optional.empty());
    }

    @Override
    public CompletionStage<Optional<Place>> replace(final K key, final Place version, final V value) {
        return write(List.of(Write.put(key, value).ifVersion(version)));
    }

    @Override
    public CompletionStage<Entry<V>> update(final K key, final Function<Optional<V>, V> function) {
        return updateKeepingTtl(key, Lifetime.FOREVER, function);
    }

    @Override
    public CompletionStage<Entry<V>> updateKeepingTtl(
            final K key, final Lifetime ifNew, final Function<Optional<V>, V> function) {
        Objects.requireNonNull(ifNew, "ifNew");
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(function, "function");
        RunningFunctions.requireNoneOn(store.codec(), codec -> codec.encode(List.of(Write.remove(key))));
        return failures.watch(Refusals.unlessUnsendable(() -> {
            final Supplier<EncodedKey> encoded = keyOf(key);
            return store.transact(Work.update(encoded, current -> {
                final EntryCodec<K, V> codec = store.codec();
                final V value = RunningFunctions.on(codec, encoded.get().bytes(), function)
                        .apply(Optional.ofNullable(current).map(codec::value));
                return new Decision<>(
                        codec.rewrite(encoded.get(), current, Objects.requireNonNull(value, "value"), ifNew),
                        version -> new Entry<>(value, version));
            }));
        }));
    }

    @Override
    public <T> CompletionStage<T> transact(final Function<Transaction, T> function) {
        final Work<T> work = Transaction.workOf(function, name, store.identity(), activities);
        return failures.watch(Refusals.unlessUnsendable(() -> store.transact(work)));
    }

    @Override
    public <T> T transactAndWait(final Function<Transaction, T> function) {
        final Work<T> work = Transaction.workOf(function, name, store.identity(), activities);
        final Optional<PendingWrite> write = store.terms().map(terms -> Refusals.beginWrite(terms, true));
        try {
            return store.transactAndWait(work, write);
        } finally {
            write.ifPresent(PendingWrite::end);
        }
    }

    @Override
    public CompletionStage<Long> add(final K key, final long delta) {
        return add(key, delta, Lifetime.FOREVER);
    }

    @Override
    public CompletionStage<Long> add(final K key, final long delta, final Lifetime ifNew) {
        Objects.requireNonNull(key, "key");
        if (ifNew.isWhileHere()) {
            throw new IllegalArgumentException("a number that all add to cannot end with one of them: give it a TTL");
        }
        final Bytes addend = Sums.bytesOf(delta);
        return send(codec -> codec.addition(key, addend, ifNew), result -> {
            if (result instanceof MapResult.Written written) {
                return Sums.of(written.former(), addend).orElseThrow();
            }
            throw new NotDoneException(Reason.REFUSED, Sums.REFUSAL);
        });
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
        return send(List.copyOf(writes), TypedMap::versionOf);
    }

    @Override
    public CompletionStage<ReplicatedMap.WriteResult<K, V>> tryWrite(final List<Write<K, V>> writes) {
        final List<Write<K, V>> copy = List.copyOf(writes);
        return send(copy, result -> store.codec().resultOf(copy, result));
    }

    @Override
    public CompletionStage<Place> removePrefix(final K prefix) {
        final Bytes bytes = store.codec().exactPrefix(prefix);
        return send(
                codec -> EncodedWrites.of(EncodedKey.exactly(bytes), Change.removalOfPrefix(bytes)),
                result -> versionOf(result).orElseThrow());
    }

    @Override
    public Optional<Place> writeAndWait(final List<Write<K, V>> writes, final Duration limit) {
        final List<Write<K, V>> copy = List.copyOf(writes);
        return new BlockingMap<>(store, Deadline.checked(limit)).writing(call -> {
            final EntryCodec<K, V> codec = call.codec();
            final EncodedWrites encoded = Refusals.encoded(() -> codec.encode(copy));
            return versionOf(call.write(call.completed(prepared(codec, encoded, store.isCallerUnderLock()))));
        });
    }

    @Override
    public FencedMap<K, V> fencedBy(final String name, final Place token) {
        return new FencedMap<>(this, fenceNames.named(name).heldWith(token));
    }

    @Override
    public FencedMap<K, V> fencedBy(final FencedLock lock) {
        if (lock.isShared()) {
            throw new IllegalArgumentException(
                    "other threads may hold the read lock " + lock.key() + " too: use the write lock");
        }
        return new FencedMap<>(this, fenceNames.of(lock).heldWith(lock.token()));
    }

    @Override
    public CompletionStage<?> removeFence(final String name) {
        final Fence removal = fenceNames.named(name);
        return send(codec -> codec.encode(List.of()).fencedBy(removal), result -> null);
    }

    @Override
    public Subscription watch(final K key, final Consumer<Optional<Entry<V>>> listener) {
        Objects.requireNonNull(listener, "listener");
        final Supplier<EncodedKey> encoded = keyOf(Objects.requireNonNull(key, "key"));
        return listen(gate -> store.watch(encoded, entry -> gate.pass(() -> listener.accept(entry))));
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        Objects.requireNonNull(listener, "listener");
        return listen(gate -> store.watchPrefix(prefix, (key, entry) -> gate.pass(() -> listener.accept(key, entry))));
    }

    @Override
    public Subscription watchChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        Objects.requireNonNull(since, "since");
        Objects.requireNonNull(listener, "listener");
        return listen(gate -> store.watchChanges(prefix, since, changes -> gate.pass(() -> listener.accept(changes))));
    }

    private Subscription listen(final Function<Gate, Subscription> start) {
        final Gate gate = new Gate();
        return new GatedSubscription(gate, start.apply(gate))
                .listedIn(activities, Activities.Kind.LISTENER, store::isClosed);
    }

    @Override
    public ConcurrentMap<K, V> asMap() {
        return blocking();
    }

    @Override
    public ConcurrentMap<K, V> asMap(final FencedLock lock) {
        final Fence ofLock = fenceNames.of(lock);
        final BlockingMap<K, V> view = blocking().fencedBy(() -> ofLock.heldWith(lock.token()));
        return lock.isShared()
                ? view.readOnly("other threads may hold the read lock " + lock.key()
                        + " too: write through a view of the write lock")
                : view;
    }

    final BlockingMap<K, V> blocking() {
        return new BlockingMap<>(store, ChronoUnit.FOREVER.getDuration());
    }

    @Override
    public CompletionStage<Void> setLimitBytes(final long bytes) {
        return failures.watch(store.setLimits(StateLimits.ofBytes(bytes)));
    }

    @Override
    public CompletionStage<?> destroy() {
        return failures.watch(store.destroy());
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
