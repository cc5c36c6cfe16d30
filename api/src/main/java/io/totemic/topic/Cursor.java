/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.async.CallbackFailures;
import io.totemic.async.Onlooker;
import io.totemic.log.NodeLoggers;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.data.Bytes;
import io.totemic.replicated.Place;
import io.totemic.topic.data.Page;
import io.totemic.topic.data.StoredEvent;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;

/**
 * The position of one subscriber in a topic. It holds one page at most, so nothing queues up behind a slow subscriber.
 * Without demand it keeps only its place, and {@link Cursors} may keep the rest of the page.
 *
 * <p>Any thread may ask for a turn. Turns run one at a time on the threads for callbacks, and own the plain fields.
 */
final class Cursor<T> implements Flow.Subscription {
    static final Logger LOG = NodeLoggers.get("totemic.REPLICA");

    /** What a subscriber has asked for. */
    record Range(String topic, From from, Bytes prefix, Optional<Place> last) {
        boolean includes(final Place place) {
            return last.isEmpty() || place.compareTo(last.get()) <= 0;
        }

        boolean goesBeyond(final Place place) {
            return last.isEmpty() || place.compareTo(last.get()) < 0;
        }
    }

    private final TopicStore store;
    private final Cursors all;
    private final Range range;
    private final Function<Bytes, T> decode;
    private final Consumer<Place> onStarted;
    private final AtomicLong demand = new AtomicLong();

    /** Begins at 1, so that no turn runs before {@link #start} is done. */
    private final AtomicInteger turnsAsked = new AtomicInteger(1);

    private final Queue<StoredEvent> unsent = new ArrayDeque<>();
    private volatile boolean mayHaveMore;
    private volatile boolean isToRepeat;
    private volatile Throwable failure;

    /** Null when the subscription is over. */
    private volatile Flow.Subscriber<? super TopicEvent<T>> subscriber;

    /** The read that finds out when "now" is, which a client repeats until it is cancelled; otherwise null. */
    private volatile CompletableFuture<Page> starting;

    /** What the subscriber is done with. An event counts once it asks for the next. Null before the first page. */
    private volatile Place passed;

    /** The end of the last page; null before the first. */
    private Place position;

    /** Null unless a page is awaited. */
    private CompletableFuture<Page> reading;

    /** The gap before the unsent events; null if there is none. */
    private TopicEvent.Missed<T> gap;

    /** The place after which the unsent events begin. */
    private Place sentUpTo;

    /** The place after which the last event or gap that was sent begins. */
    private Place beforeLast;

    /** Whether an event follows the position, so that reading is of no use without demand. */
    private boolean awaitsDemand;

    private boolean hasHadDemand;
    private boolean isSubscribed;
    private boolean hasLoggedUnreadable;

    Cursor(
            final TopicStore store,
            final Cursors all,
            final Range range,
            final Function<Bytes, T> decode,
            final Flow.Subscriber<? super TopicEvent<T>> subscriber,
            final Consumer<Place> onStarted) {
        this.store = store;
        this.all = all;
        this.range = range;
        this.decode = decode;
        this.subscriber = subscriber;
        this.onStarted = onStarted;
    }

    /** Reads on the calling thread, so that the subscription begins before what that thread publishes next. */
    void start() {
        try {
            all.add(this);
            read();
            if (range.from instanceof From.Now) {
                starting = reading;
            }
        } catch (final IllegalStateException noRoom) {
            failure = noRoom;
        }
        store.callbacks().execute(this::takeTurn);
    }

    Optional<Place> passed() {
        return Optional.ofNullable(passed);
    }

    void wake() {
        mayHaveMore = true;
        askForTurn();
    }

    @Override
    public void request(final long count) {
        if (count > 0) {
            demand.accumulateAndGet(count, (open, more) -> open + more < 0 ? Long.MAX_VALUE : open + more);
        } else {
            failure = new IllegalArgumentException("non-positive subscription request: " + count + " (rule 3.9)");
        }
        askForTurn();
    }

    /** Asks for the last event or gap once more. It is read anew, so the retention may have made a gap of it. */
    void repeat() {
        isToRepeat = true;
        askForTurn();
    }

    @Override
    public void cancel() {
        subscriber = null;
        all.remove(this);
        Optional.ofNullable(starting).ifPresent(read -> read.cancel(false));
    }

    private void askForTurn() {
        if (turnsAsked.getAndIncrement() == 0) {
            store.callbacks().execute(this::takeTurn);
        }
    }

    private void takeTurn() {
        final int asked = turnsAsked.get();
        final Flow.Subscriber<? super TopicEvent<T>> to = subscriber;
        try {
            if (to != null) {
                serve(to);
            }
        } catch (final Throwable thrown) {
            cancel();
            CallbackFailures.error(
                    LOG, thrown, "A subscriber of topic {} has failed, and its subscription is cancelled", range.topic);
        }
        if (turnsAsked.addAndGet(-asked) > 0) {
            store.callbacks().execute(this::takeTurn);
        }
    }

    /** Delivers one page at most, so that other callbacks get the thread in between. */
    private void serve(final Flow.Subscriber<? super TopicEvent<T>> to) {
        if (!isSubscribed) {
            isSubscribed = true;
            to.onSubscribe(this);
        }
        if (isToRepeat) {
            rewind();
        }
        if (awaitsDemand && demand.get() > 0) {
            takeBack();
        }
        if (isOpen() && isReadDue()) {
            read();
        }
        if (isOpen() && reading != null && reading.isDone()) {
            takePage();
        }
        while (isOpen() && hasUnsent() && demand.get() > 0) {
            demand.decrementAndGet();
            hasHadDemand = true;
            final TopicEvent<T> next = takeUnsent();
            passed = beforeLast;
            Onlooker.current().onEvent(range.topic, this, next);
            to.onNext(next);
        }
        if (demand.get() > 0 && !hasUnsent()) {
            passed = position;
        }
        if (!unsent.isEmpty()) {
            setAside();
        }
        if (subscriber != null) {
            endOrGoOn(to);
        }
    }

    private boolean hasUnsent() {
        return gap != null || !unsent.isEmpty();
    }

    private TopicEvent<T> takeUnsent() {
        final TopicEvent.Missed<T> missed = gap;
        gap = null;
        if (missed != null) {
            beforeLast = missed.after();
            return missed;
        }
        beforeLast = sentUpTo;
        sentUpTo = unsent.element().place();
        return decoded(unsent.remove());
    }

    private void rewind() {
        isToRepeat = false;
        all.take(this);
        unsent.clear();
        gap = null;
        reading = null;
        position = beforeLast;
        awaitsDemand = false;
        mayHaveMore = true;
        demand.incrementAndGet();
    }

    private void setAside() {
        if (hasHadDemand) {
            all.keep(this, new Cursors.Rest(List.copyOf(unsent), position));
        }
        unsent.clear();
        position = sentUpTo;
        awaitsDemand = true;
    }

    private void takeBack() {
        awaitsDemand = false;
        all.take(this)
                .ifPresentOrElse(
                        rest -> {
                            unsent.addAll(rest.events());
                            position = rest.next();
                        },
                        () -> mayHaveMore = true);
    }

    private void endOrGoOn(final Flow.Subscriber<? super TopicEvent<T>> to) {
        final Optional<String> ended = store.ended();
        if (failure != null && ended.isEmpty()) {
            cancel();
            LOG.warn("A subscription to topic {} has ended: {}", range.topic, failure.getMessage());
            to.onError(failure);
        } else if (!hasUnsent() && !awaitsDemand && position != null && !range.goesBeyond(position)) {
            cancel();
            to.onComplete();
        } else if (ended.isPresent()) {
            cancel();
            to.onError(new NotDoneException(Reason.REFUSED, ended.get()));
        } else if (isReadDue()) {
            askForTurn();
        }
    }

    private boolean isOpen() {
        return subscriber != null && failure == null && !store.isClosed();
    }

    private boolean isReadDue() {
        return mayHaveMore && reading == null && !hasUnsent() && !awaitsDemand;
    }

    private void read() {
        mayHaveMore = false;
        reading = store.read(position == null ? range.from : From.after(position), range.prefix);
        if (!reading.isDone()) {
            final var _ = reading.whenComplete((page, thrown) -> askForTurn());
        }
    }

    private void takePage() {
        final CompletableFuture<Page> done = reading;
        reading = null;
        starting = null;
        try {
            onPage(done.join());
        } catch (final CancellationException cancelled) {
            cancel();
        } catch (final CompletionException e) {
            if (!(e.getCause() instanceof NotDoneException notDone) || notDone.reason() == Reason.REFUSED) {
                failure = e.getCause();
            }
        }
    }

    private void onPage(final Page page) {
        if (position == null) {
            passed = page.after();
            onStarted.accept(page.after());
        }
        position = page.next();
        sentUpTo = page.missedBefore().map(Page::justBefore).orElse(page.after());
        if (page.hasMore()) {
            mayHaveMore = true;
        }
        page.missedBefore()
                .filter(before -> range.goesBeyond(page.after()) || range.includes(before))
                .ifPresent(before -> gap = new TopicEvent.Missed<>(page.after(), before));
        for (final StoredEvent event : page.events()) {
            if (range.includes(event.place())) {
                unsent.add(event);
            }
        }
    }

    private TopicEvent<T> decoded(final StoredEvent event) {
        try {
            return new TopicEvent.Published<>(
                    event.place(), StoredEvent.textOf(event.key()), decode.apply(event.value()));
        } catch (final Throwable ofCodec) {
            if (!hasLoggedUnreadable) {
                hasLoggedUnreadable = true;
                CallbackFailures.warn(
                        LOG,
                        ofCodec,
                        "Event {} of topic {} cannot be decoded. Each such event is a gap for this subscriber",
                        event.place(),
                        range.topic);
            }
            return new TopicEvent.Missed<>(Page.justBefore(event.place()), Page.justAfter(event.place()));
        }
    }
}
