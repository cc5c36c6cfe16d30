/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.map.BlockingCall;
import io.totemic.map.Decision;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.EntryCodec;
import io.totemic.map.Snapshot;
import io.totemic.map.Work;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;

/** A blocking call of a client. The store ends each request at its deadline, so no wait here needs another one. */
record RemoteCall<K, V>(ClientMap<K, V> store, Terms terms) implements BlockingCall<K, V> {

    @Override
    public EntryCodec<K, V> codec() {
        return store.codec();
    }

    @Override
    public Optional<Stored> find(final EncodedKey key) {
        return BlockingCall.await(store.get(key, terms));
    }

    @Override
    public int size() {
        return BlockingCall.await(store.size(terms));
    }

    @Override
    public Snapshot<K, V> readInOrder() {
        return BlockingCall.await(store.listAll(terms));
    }

    @Override
    public Snapshot<K, V> readAtLeast(final Bytes prefix) {
        return BlockingCall.await(store.snapshotOf(Listing.Extent.of(prefix), terms));
    }

    @Override
    public int count(final Bytes prefix) {
        return BlockingCall.await(store.count(prefix, terms));
    }

    @Override
    public MapResult write(final EncodedWrites writes) {
        return BlockingCall.await(store.write(writes, terms));
    }

    @Override
    public List<MapResult> writeEach(final List<EncodedWrites> all) {
        final List<CompletableFuture<MapResult>> sent =
                all.stream().map(writes -> store.write(writes, terms)).toList();
        try {
            return sent.stream().map(BlockingCall::await).toList();
        } finally {
            sent.forEach(each -> each.cancel(false));
        }
    }

    @Override
    public <T> T update(final EncodedKey key, final Function<Stored, Decision<T>> function) {
        return transact(Work.update(() -> key, function));
    }

    <T> T transact(final Work<T> work) {
        final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();
        final CompletableFuture<T> result = store.updates.add(work, terms, Optional.of(steps::add));
        final var _ = result.whenComplete((value, failure) -> steps.add(() -> {}));
        try {
            while (!result.isDone()) {
                steps.take().run();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return BlockingCall.await(result);
    }
}
