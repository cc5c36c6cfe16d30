/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Edit;
import io.totemic.map.EncodedKey;
import io.totemic.map.EncodedWrites;
import io.totemic.map.MapStore;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.Stored;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Turns the calls to one map into those of the protocol. Safe from any thread. */
final class ClientMap implements MapStore {
    private final StateCalls calls;
    private final Loop loop;
    private final Lane lane;
    private final String name;

    ClientMap(final StateCalls calls) {
        this.calls = calls;
        loop = calls.loop;
        lane = calls.newLane();
        name = calls.state.name();
    }

    private <T> CompletableFuture<T> read(
            final long bytes, final Terms terms, final Lane.Draft draft, final Function<Answer.Entries, T> read) {
        return calls.call(lane, Lane.Kind.REPEATABLE, bytes, terms, draft, read.compose(Answer.Entries.class::cast));
    }

    @Override
    public CompletableFuture<Optional<Stored>> get(final EncodedKey key, final Terms terms) {
        return read(
                key.bytes().length(),
                terms,
                (session, ms) -> new Call.Get(name, calls.mayCreate(), ms, key),
                found -> found.entries().stream().findFirst().map(Answer.Item::toStored));
    }

    @Override
    public CompletableFuture<Integer> size(final Terms terms) {
        return read(0, terms, (session, ms) -> new Call.Count(name, calls.mayCreate(), ms), Answer.Entries::size);
    }

    @Override
    public CompletableFuture<Listing> list(final Bytes prefix, final Terms terms) {
        return listFrom(EncodedKey.exactly(prefix), terms, null, new TreeMap<>());
    }

    /** Reads the pages after {@code last}, which is null at first. */
    private CompletableFuture<Listing> listFrom(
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
                        return nowNs() - terms.deadlineNs() < 0
                                ? listFrom(prefix, terms, null, new TreeMap<>())
                                : CompletableFuture.failedFuture(new NotDoneException(
                                        Reason.NOT_READY, "the entries could not be read within the timeout"));
                    }
                    page.entries().forEach(item -> entries.put(item.key().bytes(), Answer.Item.toStored(item)));
                    return page.cursor() == null
                            ? CompletableFuture.completedFuture(new Listing(page.version(), entries))
                            : listFrom(prefix, terms, page, entries);
                });
    }

    @Override
    public CompletableFuture<MapResult> write(final EncodedWrites writes, final Terms terms) {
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
    public CompletableFuture<?> destroy(final Terms terms) {
        return calls.call(lane, Lane.Kind.WRITE, 0, terms, (session, ms) -> new Call.Destroy(name, ms), done -> done);
    }

    @Override
    public Subscription watch(
            final Bytes key, final boolean isPrefix, final Consumer<Optional<List<Bytes>>> onChanged) {
        return calls.watch(
                (session, id) -> new Call.Watch(session, id, name, EncodedKey.exactly(key), isPrefix), onChanged);
    }

    @Override
    public Terms terms(final Duration timeout, final boolean isBlocking) {
        return new Terms(loop.nowNs() + timeout.toNanos(), isBlocking, loop.heldLocks.scope());
    }

    @Override
    public long nowNs() {
        return loop.nowNs();
    }

    @Override
    public void later(final Duration delay, final Runnable task) {
        loop.transport.schedule(delay.toNanos(), task);
    }

    @Override
    public Executor callbacks() {
        return loop.transport.callbacks();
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
