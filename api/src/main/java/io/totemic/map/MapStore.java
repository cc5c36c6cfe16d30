/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.async.Stay;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateKind;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A map of encoded entries: the replica of a node, or the way of a client to its node. Calls are made in their order.
 * The functions that they take run on a thread that may block, and so do the callbacks of their futures. Safe from any
 * thread.
 *
 * <p>Keys and writes come as suppliers, because a node may learn its codec only from its actor.
 */
@InternalApi
public interface MapStore<K, V> {

    StateKind KIND = StateKind.of("map");

    /** Null until the store knows it, which is before it answers a call. */
    EntryCodec<K, V> codec();

    CompletionStage<Optional<Entry<V>>> get(Supplier<EncodedKey> key);

    CompletionStage<Snapshot<K, V>> read();

    /** Like {@link #read}, but the snapshot may lack the entries outside this range. */
    default CompletionStage<Snapshot<K, V>> readAtLeast(final Range<K> range) {
        return read();
    }

    default CompletionStage<Integer> countPrefix(final K prefix) {
        return read().thenApply(map -> map.countPrefix(prefix));
    }

    /** Like {@link #read}, but of a large map the snapshot may have only the first entries. */
    default CompletionStage<Snapshot<K, V>> readSome() {
        return read();
    }

    /** An entry that was once under the key, if one is known without asking. */
    Optional<Stored> recent(EncodedKey key);

    /** A write that is not complete waits for a read of its entries, and the later writes wait behind it. */
    <T> CompletionStage<T> write(Supplier<EncodedWrites> writes, Function<MapResult, T> result);

    /** Runs a transaction or an update. */
    <T> CompletionStage<T> transact(Work<T> work);

    /** The same on this thread, which needs no other for callbacks. Throws what the call fails with. */
    <T> T transactAndWait(Work<T> work, Optional<PendingWrite> write);

    /** Equal for the stores whose entries are in one replicated state. */
    Object identity();

    /** Empty until the store knows its node. */
    Optional<OpenTerms> terms();

    /** Whether the current thread holds a lock, so that its plain writes may rely on what it has read. */
    default boolean isCallerUnderLock() {
        return terms().filter(all -> all.staysOfThread().stream().anyMatch(Stay::isOfLock))
                .isPresent();
    }

    /**
     * Begins a call of a thread that waits, for no longer than the timeout of the map and than {@code limit}.
     *
     * @param write empty if the call only reads, or if {@link #terms} was empty
     */
    BlockingCall<K, V> blocking(Duration limit, Optional<PendingWrite> write);

    Subscription watch(Supplier<EncodedKey> key, Consumer<Optional<Entry<V>>> listener);

    Subscription watchPrefix(K prefix, BiConsumer<K, Optional<Entry<V>>> listener);

    Subscription watchChanges(K prefix, Place since, Consumer<Changes<K, V>> listener);

    default CompletionStage<Void> setLimits(final StateLimits limits) {
        return Refusals.ofLimits();
    }

    CompletionStage<?> destroy();

    boolean isClosed();

    void close();
}
