/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Hindrance;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.TopicCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateLimits;
import io.totemic.topic.From;
import io.totemic.topic.TopicStore;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.StoredEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Turns the calls to one topic into those of the protocol. The node says only that the topic has grown, and subscribers
 * then read from their own places, so a move to another node loses nothing. Safe from any thread.
 */
final class ClientTopic implements TopicStore {
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** What a read counts in a batch, which bounds the pages in one response. */
    private static final int READ_BYTES = 32 * 1024;

    private record Query(From from, Bytes prefix) {}

    /** Finds where a subscription from now begins. Publishes overtake a read that is repeated. */
    private final class Start {

        private final Query query;
        private final CompletableFuture<Page> page = new CompletableFuture<>();

        /** The place of the first event that this client has published since it subscribed; null if there is none. */
        private volatile Place firstOwn;

        /** Completes when those calls are over. In a batch that is repeated, the read can be answered before them. */
        private final AtomicReference<CompletableFuture<Void>> ownCalls =
                new AtomicReference<>(CompletableFuture.completedFuture(null));

        private Start(final Query query) {
            this.query = query;
        }

        private void read() {
            if (!page.isDone()) {
                final CompletableFuture<Page> attempt = new CompletableFuture<>();
                final var _ = attempt.whenComplete(this::onRead);
                send(ordered, query, attempt);
            }
        }

        private void onPublished(final Place place) {
            firstOwn = firstOwn == null ? place : firstOwn;
        }

        private void onRead(final Page read, final Throwable failure) {
            if (failure == null) {
                final var _ = ownCalls.get().thenRun(() -> {
                    final boolean isOvertaken = firstOwn != null && firstOwn.compareTo(read.after()) <= 0;
                    page.complete(isOvertaken ? Page.startingAfter(Page.justBefore(firstOwn)) : read);
                });
            } else if (!isClosed()
                    && failure instanceof NotDoneException notDone
                    && notDone.reason() != Reason.REFUSED) {
                calls.loop.after(RETRY_AFTER, this::read);
            } else {
                page.completeExceptionally(failure);
            }
        }
    }

    private final StateCalls calls;
    private final String name;
    private final Lane ordered;
    private final Lane pages;
    private final List<Runnable> followers = new CopyOnWriteArrayList<>();

    /** The open reads that began after the last news. Subscribers at the same place share one. */
    private final Map<Query, CompletableFuture<Page>> shared = new ConcurrentHashMap<>();

    private final Set<Start> starts = new CopyOnWriteArraySet<>();
    private final AtomicBoolean isRetryDue = new AtomicBoolean();
    private final AtomicBoolean isFailing = new AtomicBoolean();

    ClientTopic(final StateCalls calls) {
        this.calls = calls;
        name = calls.state.name();
        ordered = calls.newLane();
        pages = calls.newLane();
        calls.onClosed(this::tellFollowers);
    }

    @Override
    public CompletionStage<Place> publish(final Bytes key, final Bytes value) {
        return calls.writeAndCallBack(terms -> publish(key, value, terms));
    }

    @Override
    public Place publishAndWait(final Bytes key, final Bytes value) {
        return calls.writeAndWait(terms -> publish(key, value, terms));
    }

    private CompletableFuture<Place> publish(final Bytes key, final Bytes value, final Terms terms) {
        final List<Start> earlier = List.copyOf(starts);
        final CompletableFuture<Void> over = new CompletableFuture<>();
        earlier.forEach(start -> {
            final var _ = start.ownCalls.updateAndGet(before -> CompletableFuture.allOf(before, over));
        });
        final CompletableFuture<Place> published = calls.call(
                ordered,
                Lane.Kind.WRITE,
                (long) key.length() + value.length(),
                terms,
                (session, ms) -> new TopicCall.Publish(
                        name, calls.mayCreate(), ms, session.id, StoredEvent.textOf(key), value, null),
                answer -> {
                    earlier.forEach(start -> start.onPublished(placeOf(answer)));
                    return placeOf(answer);
                });
        final var _ = published.whenComplete((place, failure) -> over.complete(null));
        return published;
    }

    @Override
    public CompletionStage<Place> lastPlace() {
        return calls.callBack(
                ordered,
                Lane.Kind.REPEATABLE,
                0,
                (session, ms) -> new TopicCall.LastPlace(name, calls.mayCreate(), ms),
                ClientTopic::placeOf);
    }

    private static Place placeOf(final Answer answer) {
        return ((Answer.AtPlace) answer).place();
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return calls.setLimits(ordered, limits);
    }

    @Override
    public CompletionStage<Void> destroy() {
        return calls.destroy(ordered, (session, ms) -> new TopicCall.DestroyTopic(name, ms));
    }

    @Override
    public CompletableFuture<Page> read(final From from, final Bytes prefix) {
        final Query query = new Query(from, prefix);
        if (from instanceof From.Now) {
            final Start start = new Start(query);
            starts.add(start);
            final var _ = start.page.whenComplete((read, failure) -> starts.remove(start));
            start.read();
            return start.page;
        }
        final CompletableFuture<Page> page = new CompletableFuture<>();
        if (from instanceof From.Oldest) {
            // A subscription must begin before the events that are published after it.
            send(ordered, query, page);
            return page;
        }
        final CompletableFuture<Page> earlier = shared.putIfAbsent(query, page);
        if (earlier != null) {
            return earlier;
        }
        send(pages, query, page);
        return page;
    }

    private void send(final Lane lane, final Query query, final CompletableFuture<Page> page) {
        // Each subscriber has one read at most, so these need no other bound.
        final var terms = new Terms(calls.loop.nowNs() + READ_WITHIN.toNanos(), true);
        final Place after = query.from instanceof From.After given ? given.place() : null;
        final boolean isFromNow = query.from instanceof From.Now;
        final Lane.Draft draft = (session, ms) -> new TopicCall.ReadEvents(
                name, calls.mayCreate(), ms, after, isFromNow, StoredEvent.textOf(query.prefix));
        final long bytes = lane.equals(pages) ? READ_BYTES : query.prefix.length();
        final var _ = lane.add(Lane.Kind.REPEATABLE, bytes, terms, draft)
                .thenAccept(result -> {
                    shared.remove(query, page);
                    if (result.answer() instanceof Answer.NotDone refusal) {
                        page.completeExceptionally(onReadFailed(refusal));
                    } else {
                        calls.onExists();
                        isFailing.set(false);
                        page.complete(((Answer.Events) result.answer()).toPage());
                    }
                })
                .exceptionally(failure -> {
                    page.completeExceptionally(onReadFailed(new Answer.NotDone(Reason.NOT_READY, failure.toString())));
                    return null;
                });
    }

    /** Only the end of the topic ends its subscriptions. A token that is refused, for example, may be replaced. */
    private Throwable onReadFailed(final Answer.NotDone refusal) {
        final boolean isGone = Refusal.NO_SUCH_STATE.name().equals(refusal.code());
        calls.onListenerRefused(refusal);
        if (isClosed() || isGone) {
            return new NotDoneException(refusal.reason(), refusal.explanation());
        }
        if (!isFailing.getAndSet(true)) {
            Loop.LOG.warn("The subscribers of {} are waiting: {}", calls.state, refusal.explanation());
        }
        if (!isRetryDue.getAndSet(true)) {
            calls.loop.after(RETRY_AFTER, () -> {
                isRetryDue.set(false);
                tellFollowers();
            });
        }
        return new NotDoneException(Reason.NOT_READY, refusal.explanation());
    }

    private void tellFollowers() {
        shared.clear();
        followers.forEach(Runnable::run);
    }

    @Override
    public Subscription follow(final Runnable onChanged) {
        final Subscription watch =
                calls.watch((session, id) -> new TopicCall.WatchTopic(session, id, name), this::tellFollowers);
        followers.add(onChanged);
        return () -> {
            followers.remove(onChanged);
            watch.close();
        };
    }

    @Override
    public void after(final Duration delay, final Runnable task) {
        calls.loop.run(() -> calls.loop.after(delay, task));
    }

    @Override
    public Executor callbacks() {
        return calls.loop.transport.callbacks();
    }

    @Override
    public Optional<String> ended() {
        return isClosed() ? Optional.of("the topic is closed") : Optional.empty();
    }

    @Override
    public Optional<Hindrance> hindrance() {
        return calls.hindrance();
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
