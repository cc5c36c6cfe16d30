/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.PayloadCodec;
import io.totemic.async.OpenTerms;
import io.totemic.async.PendingWrite;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Edit;
import io.totemic.clientprotocol.MapCall;
import io.totemic.clientprotocol.ProtocolVersion;
import io.totemic.map.Changes;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.Entry;
import io.totemic.map.EntryCodec;
import io.totemic.map.Excerpt;
import io.totemic.map.MapStore;
import io.totemic.map.NotDoneException;
import io.totemic.map.Range;
import io.totemic.map.Reason;
import io.totemic.map.RecentEntries;
import io.totemic.map.Refusals;
import io.totemic.map.Snapshot;
import io.totemic.map.Subscription;
import io.totemic.map.Wanted;
import io.totemic.map.Work;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.MapResult;
import io.totemic.map.data.Message;
import io.totemic.map.data.Span;
import io.totemic.map.data.Stored;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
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
    private final RecentEntries recent;

    ClientMap(final StateCalls calls, final PayloadCodec<K> keys, final PayloadCodec<V> values) {
        this.calls = calls;
        codec = new EntryCodec<>(keys, values, false);
        lane = calls.newLane();
        name = calls.state.name();
        recent = new RecentEntries(calls.attachment.clusters::changes);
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

    @Override
    public CompletionStage<Snapshot<K, V>> readAtLeast(final Range<K> range) {
        final Listing.Extent extent = codec.keepsPrefixes()
                ? new Listing.Extent(
                        codec.bytesOfPrefix(range.prefix()),
                        range.after().map(key -> codec.key(key).bytes()),
                        range.limit())
                : Listing.Extent.of(ALL_KEYS);
        return calls.callBack(snapshotOf(extent, calls.terms()), map -> map);
    }

    @Override
    public CompletionStage<Integer> countPrefix(final K prefix) {
        if (!codec.keepsPrefixes()) {
            return MapStore.super.countPrefix(prefix);
        }
        return calls.callBack(count(codec.bytesOfPrefix(prefix), calls.terms()), size -> size);
    }

    CompletableFuture<Integer> count(final Bytes prefix, final Terms terms) {
        @MixedWith(Level.V0_6)
        final AtomicBoolean isCounted = new AtomicBoolean();
        final Lane.Draft count = (session, ms) -> {
            isCounted.set(session.version.knowsRanges());
            return new MapCall.Count(name, calls.mayCreate(), ms, isCounted.get() ? EncodedKey.exactly(prefix) : null);
        };
        return read(prefix.length(), terms, count, Answer.Entries::size)
                .thenCompose(size -> isCounted.get()
                        ? CompletableFuture.completedFuture(size)
                        : list(prefix, null, terms).thenApply(all -> all.entries.size()));
    }

    @Override
    public CompletionStage<Snapshot<K, V>> readSome() {
        final Lane.Draft scan = (session, ms) ->
                new MapCall.Scan(name, calls.mayCreate(), ms, EncodedKey.exactly(ALL_KEYS), null, null, null, null);
        return calls.callBack(read(0, calls.terms(), scan, page -> page), page -> {
            final Listing first = new Listing();
            first.add(page);
            return new Snapshot<>(() -> first.entries, first.place(), Role.SERVING, codec);
        });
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
                (session, ms) -> new MapCall.Get(name, calls.mayCreate(), ms, keyFor(session.version, key)),
                found -> noted(key, found));
    }

    /** Reads the entry when other writers give way to this client. */
    CompletableFuture<Optional<Stored>> reserve(final EncodedKey key, final int turnMs, final Terms terms) {
        return read(
                key.bytes().length(),
                terms,
                (session, ms) -> new MapCall.Reserve(
                        name, calls.mayCreate(), ms, session.id, keyFor(session.version, key), turnMs),
                found -> noted(key, found));
    }

    /**
     * Reads what transactions want, at one moment.
     *
     * @param turnMs null unless the other writers are to give way first
     */
    CompletableFuture<Excerpt> fetch(
            final Wanted wanted, final boolean isLocal, final Integer turnMs, final Terms terms) {
        final List<EncodedKey> keys = List.copyOf(wanted.keys().values());
        final List<Wanted.Page> pages = List.copyOf(wanted.pages());
        final long bytes = keys.stream().mapToLong(key -> key.bytes().length()).sum()
                + pages.stream().mapToLong(page -> page.span().bytes()).sum();
        final Lane.Draft read = (session, ms) -> new MapCall.Read(
                name,
                calls.mayCreate(),
                ms,
                keys,
                pages.stream().map(MapCall.PageField::of).toList(),
                isLocal,
                turnMs == null ? null : session.id,
                turnMs);
        return ifTransactionsAreKnown(() -> calls.call(
                lane,
                Lane.Kind.REPEATABLE,
                bytes,
                terms,
                read,
                answer -> excerptOf(keys, pages, (Answer.Excerpt) answer)));
    }

    private static Excerpt excerptOf(
            final List<EncodedKey> keys, final List<Wanted.Page> pages, final Answer.Excerpt answer) {
        final Map<Bytes, Optional<Stored>> entries = new HashMap<>();
        keys.forEach(key -> entries.put(key.bytes(), Optional.empty()));
        answer.entries().forEach(item -> entries.put(item.key().bytes(), Optional.of(Answer.Item.toStored(item))));
        final Map<Span, Excerpt.Part> parts = new LinkedHashMap<>();
        for (int i = 0; i < pages.size(); i++) {
            final Answer.RangePart range = answer.ranges().get(i);
            final SortedMap<Bytes, Stored> first = new TreeMap<>();
            range.entries().forEach(item -> first.put(item.key().bytes(), Answer.Item.toStored(item)));
            parts.merge(
                    pages.get(i).span(),
                    new Excerpt.Part(range.count(), first),
                    BinaryOperator.maxBy(
                            Comparator.comparingInt(part -> part.first().size())));
        }
        return new Excerpt(entries, parts);
    }

    /** A node of 0.6 would refuse the whole batch, with the calls of other threads. */
    @MixedWith(Level.V0_6)
    private <T> CompletableFuture<T> ifTransactionsAreKnown(final Supplier<CompletableFuture<T>> call) {
        final Session session = calls.attachment.session();
        return session == null || session.version.knowsTransactions()
                ? call.get()
                : CompletableFuture.failedFuture(new CompletionException(new NotDoneException(
                        Reason.REFUSED, "transactions and removePrefix need release 0.7: upgrade the keepers first")));
    }

    @MixedWith(Level.V0_6)
    private static EncodedKey keyFor(final ProtocolVersion version, final EncodedKey key) {
        return version.knowsKeyTypes() ? key : key.untyped();
    }

    private Optional<Stored> noted(final EncodedKey key, final Answer.Entries found) {
        final Optional<Stored> entry = found.entries().stream().findFirst().map(Answer.Item::toStored);
        recent.note(key.bytes(), entry.orElse(null));
        return entry;
    }

    @Override
    public Optional<Stored> recent(final EncodedKey key) {
        return recent.get(key.bytes());
    }

    CompletableFuture<Integer> size(final Terms terms) {
        return read(
                0, terms, (session, ms) -> new MapCall.Count(name, calls.mayCreate(), ms, null), Answer.Entries::size);
    }

    CompletableFuture<Snapshot<K, V>> listAll(final Terms terms) {
        return snapshotOf(Listing.Extent.of(ALL_KEYS), terms);
    }

    CompletableFuture<Snapshot<K, V>> snapshotOf(final Listing.Extent extent, final Terms terms) {
        return listRest(extent, null, terms, new Listing())
                .thenApply(all -> new Snapshot<>(() -> all.entries, all.place(), Role.SERVING, codec));
    }

    /** Reads what has changed after {@code since}; all entries if that is null, or the node cannot tell. */
    CompletableFuture<Listing> list(final Bytes prefix, final Place since, final Terms terms) {
        return listRest(Listing.Extent.of(prefix), since, terms, new Listing());
    }

    private CompletableFuture<Listing> listRest(
            final Listing.Extent extent, final Place since, final Terms terms, final Listing listing) {
        final EncodedKey prefix = EncodedKey.exactly(extent.prefix());
        final String cursor = listing.cursor();
        final EncodedKey after =
                cursor == null ? extent.after().map(EncodedKey::exactly).orElse(null) : listing.lastKey();
        final Integer limit = extent.limit() == Integer.MAX_VALUE ? null : extent.limit() - listing.entries.size();
        final long bytes = (long) prefix.bytes().length()
                + (after == null ? 0 : after.bytes().length());
        final Lane.Draft scan = (session, ms) -> new MapCall.Scan(
                name,
                calls.mayCreate(),
                ms,
                prefix,
                cursor,
                after,
                since,
                session.version.knowsRanges() ? limit : null);
        return read(bytes, terms, scan, page -> page).thenCompose(page -> {
            if (listing.add(page)) {
                return page.cursor() == null || listing.entries.size() >= extent.limit()
                        ? CompletableFuture.completedFuture(listing)
                        : listRest(extent, since, terms, listing);
            }
            return calls.loop.nowNs() - terms.deadlineNs() < 0
                    ? listRest(extent, since, terms, new Listing())
                    : CompletableFuture.failedFuture(
                            new NotDoneException(Reason.NOT_READY, "the entries could not be read within the timeout"));
        });
    }

    @Override
    public <T> CompletionStage<T> write(final Supplier<EncodedWrites> writes, final Function<MapResult, T> result) {
        final EncodedWrites encoded = writes.get();
        return calls.callBack(
                calls.write(Refusals.beginWrite(calls.loop.terms, encoded), terms -> write(encoded, terms)), result);
    }

    CompletableFuture<MapResult> write(final EncodedWrites writes, final Terms terms) {
        return writes.extras().needTransactions(writes.changes())
                ? ifTransactionsAreKnown(() -> send(writes, terms))
                : send(writes, terms);
    }

    private CompletableFuture<MapResult> send(final EncodedWrites writes, final Terms terms) {
        return writes.isComplete()
                ? calls.call(
                        lane, Lane.Kind.WRITE, writes.bytes(), terms, draftOf(writes), answer -> noted(writes, answer))
                : readAndSend(writes, terms);
    }

    /** The write takes its place in the lane at once, so that no later one overtakes it while its entries are read. */
    private CompletableFuture<MapResult> readAndSend(final EncodedWrites writes, final Terms terms) {
        final Map<Bytes, CompletableFuture<Optional<Stored>>> reads = new LinkedHashMap<>();
        writes.awaitedKeys().forEach(key -> reads.put(key.bytes(), get(key, terms)));
        final CompletableFuture<EncodedWrites> completed = CompletableFuture.allOf(
                        reads.values().toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(
                        all -> writes.completedBy(key -> reads.get(key.bytes()).join()),
                        calls.loop.transport.callbacks());
        final CompletableFuture<MapResult> sent = calls.call(
                lane,
                Lane.Kind.WRITE,
                writes.bytes(),
                terms,
                new Lane.Draft() {
                    @Override
                    public boolean isReady() {
                        return completed.isDone() && !completed.isCompletedExceptionally();
                    }

                    @Override
                    public Call toCall(final Session session, final long timeoutMs) {
                        return draftOf(completed.join()).toCall(session, timeoutMs);
                    }
                },
                answer -> noted(completed.join(), answer));
        final CompletableFuture<MapResult> outcome = sent.copy();
        final var _ = completed.whenComplete((whole, failure) -> calls.loop.run(() -> {
            if (failure != null) {
                outcome.completeExceptionally(failure);
            }
            lane.send();
        }));
        final var unusedToo = outcome.whenComplete((result, failure) -> sent.cancel(false));
        return outcome;
    }

    private Lane.Draft draftOf(final EncodedWrites writes) {
        return (session, ms) -> {
            final List<Edit> edits = IntStream.range(0, writes.changes().size())
                    .mapToObj(i -> Edit.of(
                            keyFor(session.version, writes.keys().get(i)),
                            writes.changes().get(i)))
                    .toList();
            return new MapCall.Write(
                    name,
                    calls.mayCreate(),
                    ms,
                    session.id,
                    edits,
                    writes.wantsFormer(),
                    !writes.hasChosenVersions(),
                    MapCall.FenceField.of(writes.fence(), session.version),
                    writes.spareRevisions() == 0 ? null : writes.spareRevisions(),
                    null,
                    writes.extras().ranges().stream()
                            .map(MapCall.RangeField::of)
                            .toList(),
                    fieldsOf(writes, Message.Kind.JOB, MapCall.JobField::of),
                    fieldsOf(writes, Message.Kind.EVENT, MapCall.EventField::of));
        };
    }

    private <F> List<F> fieldsOf(
            final EncodedWrites writes, final Message.Kind kind, final BiFunction<Message, Boolean, F> field) {
        return writes.extras().messages().stream()
                .filter(message -> message.kind() == kind)
                .map(message -> field.apply(message, calls.createsStates))
                .toList();
    }

    private MapResult noted(final EncodedWrites writes, final Answer answer) {
        final MapResult result = resultOf(answer, writes.wantsFormer());
        recent.onResult(writes, result);
        return result;
    }

    private static MapResult resultOf(final Answer answer, final boolean wantsFormer) {
        if (answer instanceof Answer.StaleToken stale) {
            return new MapResult.Stale(stale.latest());
        }
        if (answer instanceof Answer.RangeChanged changed) {
            return new MapResult.RangeChanged(changed.range());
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
    public <T> CompletionStage<T> transact(final Work<T> work) {
        return calls.callBack(calls.write(terms -> updates.add(work, terms, Optional.empty())), result -> result);
    }

    @Override
    public <T> T transactAndWait(final Work<T> work, final Optional<PendingWrite> write) {
        return blocking(ChronoUnit.FOREVER.getDuration(), write).transact(work);
    }

    @Override
    public Object identity() {
        return this;
    }

    @Override
    public Optional<OpenTerms> terms() {
        return Optional.of(calls.loop.terms);
    }

    @Override
    public RemoteCall<K, V> blocking(final Duration limit, final Optional<PendingWrite> write) {
        return new RemoteCall<>(this, calls.terms(limit, true, write.orElse(PendingWrite.UNGUARDED)));
    }

    @Override
    public Subscription watch(final Supplier<EncodedKey> key, final Consumer<Optional<Entry<V>>> listener) {
        return new KeyWatch(this, key.get(), stored -> listener.accept(stored.map(codec::entry))).start();
    }

    @Override
    public Subscription watchPrefix(final K prefix, final BiConsumer<K, Optional<Entry<V>>> listener) {
        return PrefixWatch.ofEachKey(this, prefix, listener);
    }

    @Override
    public Subscription watchChanges(final K prefix, final Place since, final Consumer<Changes<K, V>> listener) {
        return PrefixWatch.ofChanges(this, prefix, since, listener);
    }

    Subscription follow(final Bytes key, final boolean isPrefix, final ClientWatches.Follower follower) {
        return calls.watch(
                (session, id) -> new MapCall.Watch(session, id, name, EncodedKey.exactly(key), isPrefix), follower);
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return calls.setLimits(lane, limits);
    }

    @Override
    public CompletionStage<?> destroy() {
        return calls.destroy(lane, (session, ms) -> new MapCall.Destroy(name, ms));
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
