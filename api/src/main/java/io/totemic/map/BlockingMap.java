/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.UnsendableMessageException;
import io.totemic.async.PendingWrite;
import io.totemic.map.data.Change;
import io.totemic.map.data.Fence;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.time.Duration;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * See {@link ReplicatedMap#asMap}. A change that does not depend on the former value is one command; the others are
 * updates by a function.
 */
final class BlockingMap<K, V> extends AbstractMap<K, V> implements ConcurrentMap<K, V> {
    private final MapStore<K, V> store;
    private final Duration limit;
    private final Supplier<UnaryOperator<BlockingCall<K, V>>> fencing;

    private final boolean isFenced;

    /** Why this view cannot write; empty if it can. */
    private final Optional<String> readOnlyBecause;

    /** Each call ends within {@code limit}, and within the timeout of the map. */
    BlockingMap(final MapStore<K, V> store, final Duration limit) {
        this(store, limit, UnaryOperator::identity, false, Optional.empty());
    }

    private BlockingMap(
            final MapStore<K, V> store,
            final Duration limit,
            final Supplier<UnaryOperator<BlockingCall<K, V>>> fencing,
            final boolean isFenced,
            final Optional<String> readOnlyBecause) {
        this.isFenced = isFenced;
        this.store = store;
        this.limit = limit;
        this.fencing = fencing;
        this.readOnlyBecause = readOnlyBecause;
    }

    /** The same map, whose calls carry the fence that this gives for the calling thread. */
    BlockingMap<K, V> fencedBy(final Supplier<Fence> fence) {
        return new BlockingMap<>(store, limit, new Fencing<K, V>(fence)::begin, true, readOnlyBecause);
    }

    /** The same map, which refuses all writes with this explanation. */
    BlockingMap<K, V> readOnly(final String why) {
        return new BlockingMap<>(store, limit, fencing, isFenced, Optional.of(why));
    }

    /** Begins a call that only reads. */
    BlockingCall<K, V> call() {
        Transaction.requireNone();
        return fencing.get().apply(store.blocking(limit, Optional.empty()));
    }

    /** Makes a call that may write. All its requests belong to the locks that are held now. */
    <T> T writing(final Function<BlockingCall<K, V>, T> work) {
        if (readOnlyBecause.isPresent()) {
            throw new UnsupportedOperationException(readOnlyBecause.get());
        }
        final UnaryOperator<BlockingCall<K, V>> fenced = fencing.get();
        final Optional<PendingWrite> write = store.terms()
                .map(terms -> isFenced ? Refusals.beginFencedWrite(terms, true) : Refusals.beginWrite(terms, true));
        try {
            return work.apply(new RunningFunctions.Call<>(fenced.apply(store.blocking(limit, write))));
        } finally {
            write.ifPresent(PendingWrite::end);
        }
    }

    @Override
    public int size() {
        return call().size();
    }

    @Override
    public V get(final Object key) {
        final BlockingCall<K, V> call = call();
        return find(call, key).map(call.codec()::value).orElse(null);
    }

    @Override
    public boolean containsKey(final Object key) {
        return find(call(), key).isPresent();
    }

    boolean contains(final Object key, final Object value) {
        final BlockingCall<K, V> call = call();
        return find(call, key).filter(entry -> has(call, entry, value)).isPresent();
    }

    @Override
    public boolean containsValue(final Object value) {
        final BlockingCall<K, V> call = call();
        final Sought<V> sought = Sought.one(call.codec().values(), value);
        return call.readInOrder().state().entries().values().stream().anyMatch(entry -> sought.matches(entry.value()));
    }

    @Override
    public V put(final K key, final V value) {
        return writing(call -> call.codec().formerValue(swap(call, encode(call, Write.put(key, value)))));
    }

    /** Writes a value for a key whose entry was {@code seen}, whether or not that is still there. */
    void set(final K key, final Stored seen, final V value) {
        Objects.requireNonNull(value, "value");
        writing(call -> {
            final EncodedKey encoded = keyOf(call, key);
            return updateFrom(call, encoded, Optional.of(seen), current -> {
                final V former = current == null ? null : call.codec().value(current);
                return Decision.of(change(call, encoded, current, value), former);
            });
        });
    }

    @Override
    public V putIfAbsent(final K key, final V value) {
        return writing(call ->
                call.write(encode(call, Write.put(key, value).ifAbsent())) instanceof MapResult.Unmet unmet
                        ? call.codec().value(unmet.current())
                        : null);
    }

    @Override
    public V replace(final K key, final V value) {
        return exchange(key, Objects.requireNonNull(value, "value"));
    }

    @Override
    public V remove(final Object key) {
        return exchange(key, null);
    }

    /** Null says that nothing was changed, so the former value is decoded first. A null value removes the entry. */
    private V exchange(final Object key, final V value) {
        return writing(call -> ifStorable(call, key)
                .map(encoded -> updateFrom(call, encoded, store.recent(encoded), current -> {
                    final V former = current == null ? null : call.codec().value(current);
                    return Decision.of(current == null ? null : change(call, encoded, current, value), former);
                }))
                .orElse(null));
    }

    /** An update by a function without effects. It needs no read if the entry is still the guessed one. */
    private <T> T updateFrom(
            final BlockingCall<K, V> call,
            final EncodedKey key,
            final Optional<Stored> guess,
            final Function<Stored, Decision<T>> function) {
        Optional<Decision<T>> guessed;
        try {
            guessed = guess.map(function);
        } catch (final RuntimeException mayBeOutdated) {
            guessed = Optional.empty();
        }
        if (guessed.isPresent()
                && call.write(EncodedWrites.of(key, guessed.get().change().ifStill(guess.orElseThrow())))
                        instanceof MapResult.Written written) {
            return guessed.get().result().apply(written.version());
        }
        return call.update(key, function);
    }

    /** Like {@link #remove(Object)}, but returns only whether there was an entry. */
    boolean delete(final Object key) {
        return writing(call -> ifStorable(call, key)
                .map(encoded -> call.write(
                        encode(call, encoded, Write.<K, V>remove(cast(key)).ifPresent())))
                .filter(MapResult.Written.class::isInstance)
                .isPresent());
    }

    @Override
    public boolean remove(final Object key, final Object value) {
        return replaceIfSame(key, value, null);
    }

    @Override
    public boolean replace(final K key, final V expected, final V value) {
        return replaceIfSame(key, expected, Objects.requireNonNull(value, "value"));
    }

    /** Removes the entry if {@code value} is null. */
    private boolean replaceIfSame(final Object key, final Object expected, final V value) {
        return writing(call -> ifStorable(call, key)
                .map(encoded -> call.update(
                        encoded,
                        current -> current != null
                                        && has(call, current, expected)
                                        && call.codec().isSameUnseen(current, expected)
                                ? Decision.of(change(call, encoded, current, value), true)
                                : Decision.of(null, false)))
                .orElse(false));
    }

    @Override
    public V compute(final K key, final BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        return writing(call -> {
            final EncodedKey encoded = keyOf(call, key);
            return call.update(encoded, current -> {
                final V before = current == null ? null : call.codec().value(current);
                return decision(call, encoded, current, function.apply(key, before));
            });
        });
    }

    @Override
    public V computeIfAbsent(final K key, final Function<? super K, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        return writing(call -> {
            final EncodedKey encoded = keyOf(call, key);
            // Readers of an entry that exists do not wait for each other.
            final Optional<Stored> present = call.find(encoded);
            return present.isPresent()
                    ? call.codec().value(present.get())
                    : call.update(
                            encoded,
                            current -> current == null
                                    ? decision(call, encoded, null, function.apply(key))
                                    : Decision.of(null, call.codec().value(current)));
        });
    }

    private Decision<V> decision(
            final BlockingCall<K, V> call, final EncodedKey key, final Stored current, final V value) {
        return Decision.of(current == null && value == null ? null : change(call, key, current, value), value);
    }

    @Override
    public V computeIfPresent(final K key, final BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        return compute(key, (same, before) -> before == null ? null : function.apply(key, before));
    }

    @Override
    public V merge(final K key, final V value, final BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(value, "value");
        Objects.requireNonNull(function, "function");
        return compute(key, (same, before) -> before == null ? value : function.apply(before, value));
    }

    @Override
    public void putAll(final Map<? extends K, ? extends V> entries) {
        Batches.run(this, batches -> batches.putAll(entries));
    }

    @Override
    public void clear() {
        Batches.run(this, Batches::clear);
    }

    @Override
    public void replaceAll(final BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function, "function");
        Batches.run(
                this,
                batches -> batches.replaceAll(
                        entry -> Objects.requireNonNull(function.apply(entry.getKey(), entry.getValue()), "value")));
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new MapViews<>(this).entries();
    }

    @Override
    public Set<K> keySet() {
        return new MapViews<>(this).keys();
    }

    @Override
    public Collection<V> values() {
        return new MapViews<>(this).values();
    }

    private Stored swap(final BlockingCall<K, V> call, final EncodedWrites write) {
        return BlockingCall.formerOf(call.write(guarded(call, write).wantingFormer()));
    }

    /** Plain puts under a lock keep unknown fields, as {@link Fencing} lets those of a fenced view do. */
    EncodedWrites guarded(final BlockingCall<K, V> call, final EncodedWrites puts) {
        return !isFenced && store.isCallerUnderLock()
                ? call.completed(call.codec().checked(puts, true))
                : puts;
    }

    private Optional<Stored> find(final BlockingCall<K, V> call, final Object key) {
        return ifStorable(call, key).flatMap(call::find);
    }

    private boolean has(final BlockingCall<K, V> call, final Stored entry, final Object value) {
        return Sought.one(call.codec().values(), value).matches(entry.value());
    }

    /** Empty for a key that cannot be in the map. */
    private Optional<EncodedKey> ifStorable(final BlockingCall<K, V> call, final Object key) {
        Objects.requireNonNull(key, "key");
        try {
            return Optional.of(call.codec().key(cast(key)));
        } catch (final UnsendableMessageException neverStored) {
            return Optional.empty();
        }
    }

    private EncodedKey keyOf(final BlockingCall<K, V> call, final K key) {
        Objects.requireNonNull(key, "key");
        final EntryCodec<K, V> codec = call.codec();
        return Refusals.encoded(() -> codec.key(key));
    }

    private Change change(final BlockingCall<K, V> call, final EncodedKey key, final Stored current, final V value) {
        return value == null ? EntryCodec.removal(key) : call.codec().rewrite(key, current, value, Lifetime.FOREVER);
    }

    private EncodedWrites encode(final BlockingCall<K, V> call, final Write<K, V> write) {
        return encode(call, keyOf(call, write.key()), write);
    }

    private EncodedWrites encode(final BlockingCall<K, V> call, final EncodedKey key, final Write<K, V> write) {
        return EncodedWrites.of(key, Refusals.encoded(() -> call.codec().change(key, write)));
    }

    @SuppressWarnings("unchecked") // the codec refuses a key of another type
    private K cast(final Object key) {
        return (K) key;
    }
}
