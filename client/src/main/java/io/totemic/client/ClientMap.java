/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.PayloadCodec;
import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Edit;
import io.totemic.map.BlockingCall;
import io.totemic.map.Decision;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Entry;
import io.totemic.map.EntryCodec;
import io.totemic.map.MapStore;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Stored;
import io.totemic.payload.SerializedPayloads;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Turns the calls to one map into those of the protocol. Safe from any thread. */
final class ClientMap<K, V> implements MapStore<K, V> {

    private static final Bytes ALL_KEYS = Bytes.of(new byte[0]);
    final StateCalls calls;
    final RemoteUpdates updates;

    private final EntryCodec<K, V> codec;
    private final Lane lane;
    private final String name;

    ClientMap(final StateCalls calls, final PayloadCodec<K> keys, final PayloadCodec<V> values) {
        this.calls = calls;
        codec = new EntryCodec<>(keys, values, false);
        lane = calls.newLane();
        name = calls.state.name();
        updates = new RemoteUpdates(this);
    }

    @Override
    public EntryCodec<K, V> codec() {
        return codec;
    }

    @Override
    public CompletionStage<Snapshot<K, V>> read() {
        return calls.callBack(listAll(calls.terms()), map -> map);
    }

    private <T> CompletableFuture<T> read(
            final long bytes, final Terms terms, final Lane.Draft draft, final Function<Answer.Entries, T> read) {
        return calls.call(lane, Lane.Kind.REPEATABLE, bytes, terms, draft, read.compose(Answer.Entries.class::cast));
    }

    @Override
    public CompletionStage<Optional<Entry<V>>> get(final Supplier<EncodedKey> key) {
        return calls.callBack(get(key.get(), calls.terms()), stored -> stored.map(codec::entry));
    }

    /** Completes on the loop, as all methods do that take terms. */
    CompletableFuture<Optional<Stored>> get(final EncodedKey key, final Terms terms) {
        return read(
                key.bytes().length(),
                terms,
                (session, ms) -> new Call.Get(name, calls.mayCreate(), ms, key),
                found -> found.entries().stream().findFirst().map(Answer.Item::toStored));
    }

    CompletableFuture<Integer> size(final Terms terms) {
        return read(0, terms, (session, ms) -> new Call.Count(name, calls.mayCreate(), ms), Answer.Entries::size);
    }

    CompletableFuture<Snapshot<K, V>> listAll(final Terms terms) {
        return list(ALL_KEYS, terms);
    }

    CompletableFuture<Snapshot<K, V>> list(final Bytes prefix, final Terms terms) {
        return listFrom(EncodedKey.exactly(prefix), terms, null, new TreeMap<>());
    }

    /** Reads the pages after {@code last}, which is null at first. */
    private CompletableFuture<Snapshot<K, V>> listFrom(
            final EncodedKey prefix,
            final Terms terms,
            final Answer.Entries last,
            final SortedMap<Bytes, Stored> entries) {
        final String cursor = last == null ? null : last.cursor();
        final EncodedKey after = last == null ? null : EncodedKey.exactly(entries.lastKey());
        final long bytes = (long) prefix.bytes().length()
                + (after == null ? 0 : after.bytes().length());
        return read(
                        bytes,
                        terms,
                        (session, ms) -> new Call.Scan(name, calls.mayCreate(), ms, prefix, cursor, after),
                        page -> page)
                .thenCompose(page -> {
                    if (last != null && !last.version().equals(page.version())) {
                        // The cursor was lost, and this page shows another moment.
                        return calls.loop.nowNs() - terms.deadlineNs() < 0
                                ? listFrom(prefix, terms, null, new TreeMap<>())
                                : CompletableFuture.failedFuture(new NotDoneException(
                                        Reason.NOT_READY, "the entries could not be read within the timeout"));
                    }
                    page.entries().forEach(item -> entries.put(item.key().bytes(), Answer.Item.toStored(item)));
                    return page.cursor() == null
                            ? CompletableFuture.completedFuture(
                                    new Snapshot<>(() -> entries, page.version(), Role.SERVING, codec))
                            : listFrom(prefix, terms, page, entries);
                });
    }

    @Override
    public <T> CompletionStage<T> write(final Supplier<EncodedWrites> writes, final Function<MapResult, T> result) {
        return calls.callBack(write(writes.get(), calls.terms()), result);
    }

    CompletableFuture<MapResult> write(final EncodedWrites writes, final Terms terms) {
        final List<Edit> edits = IntStream.range(0, writes.changes().size())
                .mapToObj(i -> Edit.of(writes.keys().get(i), writes.changes().get(i)))
                .toList();
        return calls.call(
                lane,
                Lane.Kind.WRITE,
                writes.bytes(),
                terms,
                (session, ms) -> new Call.Write(
                        name,
                        calls.mayCreate(),
                        ms,
                        session.id,
                        edits,
                        writes.wantsFormer(),
                        !writes.hasChosenVersions(),
                        Call.FenceField.of(writes.fence())),
                answer -> resultOf(answer, writes.wantsFormer()));
    }

    private static MapResult resultOf(final Answer answer, final boolean wantsFormer) {
        if (answer instanceof Answer.StaleToken stale) {
            return new MapResult.Stale(stale.latest());
        }
        if (answer instanceof Answer.Unmet unmet) {
            return new MapResult.Unmet(unmet.change(), Answer.Item.toStored(unmet.current()));
        }
        final Answer.Written written = (Answer.Written) answer;
        if (wantsFormer && !written.formerKnown()) {
            throw new NotDoneException(
                    Reason.UNKNOWN, "the change was made, but the node could not return the former value");
        }
        return new MapResult.Written(written.version(), written.formerKnown(), Answer.Item.toStored(written.former()));
    }

    @Override
    public <T> CompletionStage<T> update(final Supplier<EncodedKey> key, final Function<Stored, Decision<T>> function) {
        return calls.callBack(
                updates.add(key.get(), calls.terms(), calls.loop.transport.callbacks(), function), result -> result);
    }

    @Override
    public BlockingCall<K, V> blocking(final Duration limit) {
        return new RemoteCall<>(this, calls.terms(limit, true));
    }

    @Override
    public Subscription watch(final Supplier<EncodedKey> key, final Consumer<Optional<Entry<V>>> listener) {
        return new RemoteWatch(this, key.get(), false, (same, stored) -> listener.accept(stored.map(codec::entry)))
                .start();
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        final String text = EntryCodec.textOf(prefix);
        // A codec of the application need not keep keys with one prefix together.
        final Bytes first = codec.keys() instanceof SerializedPayloads<K>
                ? codec.key(prefix).bytes()
                : ALL_KEYS;
        final BiConsumer<Bytes, Optional<Stored>> decoding = (bytes, stored) -> codec.readableKey(bytes)
                .filter(key -> key instanceof String found && found.startsWith(text))
                .ifPresent(key -> listener.accept(key, stored.map(codec::entry)));
        return new RemoteWatch(this, EncodedKey.exactly(first), true, decoding).start();
    }

    /** Tells {@code onChanged} which keys have changed. It receives nothing if any may have, as at the beginning. */
    Subscription follow(final Bytes key, final boolean isPrefix, final Consumer<Optional<List<Bytes>>> onChanged) {
        return calls.watch(
                (session, id) -> new Call.Watch(session, id, name, EncodedKey.exactly(key), isPrefix), onChanged);
    }

    @Override
    public CompletionStage<?> destroy() {
        return calls.destroy(lane, (session, ms) -> new Call.Destroy(name, ms));
    }

    @Override
    public boolean isClosed() {
        return calls.isClosed();
    }

    @Override
    public void close() {
        calls.close();
    }
}
