/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.CallbackFailures;
import io.totemic.client.transport.Transport;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A listener of a map on a client. Its node says only that there is news; a subclass reads it, and tells the listener.
 * One read is under way at a time, so nothing queues up behind a slow listener, and a move loses nothing.
 *
 * @param <T> what a read gives
 */
abstract class RemoteWatch<T> implements Subscription, ClientWatches.Follower {
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    final ClientMap<?, ?> store;
    private final Transport transport;
    private final List<Subscription> sources = new ArrayList<>();
    private boolean hasNews;
    private boolean isReading;
    private volatile boolean isClosed;

    /** Used only by the one read that is under way. */
    private boolean hasWarned;

    RemoteWatch(final ClientMap<?, ?> store) {
        this.store = store;
        transport = store.calls.loop.transport;
    }

    abstract CompletionStage<T> read(Terms terms);

    /** Runs on a thread that may block, before the next read begins. */
    abstract void tell(T read);

    /** Begins to follow these keys or prefixes. */
    final Subscription start(final Stream<Bytes> keys, final boolean arePrefixes) {
        try {
            keys.forEach(key -> sources.add(store.follow(key, arePrefixes, this)));
        } catch (final IllegalStateException tooMany) {
            close();
            throw tooMany;
        }
        return this;
    }

    @Override
    public final void onChanged() {
        synchronized (this) {
            hasNews = true;
        }
        readNews();
    }

    private void readNews() {
        synchronized (this) {
            if (isReading || !hasNews || !isOpen()) {
                return;
            }
            hasNews = false;
            isReading = true;
        }
        read(new Terms(transport.nowNs() + READ_WITHIN.toNanos(), false))
                .whenCompleteAsync(this::onRead, transport.callbacks());
    }

    private void onRead(final T read, final Throwable failure) {
        if (failure == null) {
            hasWarned = false;
            guarded(() -> tell(read));
        } else if (isOpen()) {
            warnIfRefused(failure);
            transport.schedule(RETRY_AFTER.toNanos(), this::onChanged);
        }
        synchronized (this) {
            isReading = false;
        }
        readNews();
    }

    /** The watch goes on trying, because the map may be created, or the token may get the right. */
    private void warnIfRefused(final Throwable failure) {
        if (!hasWarned
                && failure.getCause() instanceof NotDoneException notDone
                && notDone.reason() == Reason.REFUSED) {
            hasWarned = true;
            Loop.LOG.warn("A listener of {} is told nothing for now: {}", store.calls.state, notDone.explanation());
        }
    }

    /** Runs code of the application, unless this watch is closed. */
    final void guarded(final Runnable task) {
        try {
            if (isOpen()) {
                task.run();
            }
        } catch (final Throwable thrown) {
            CallbackFailures.error(
                    Loop.LOG, thrown, "The listener of a map has failed, or an entry cannot be read for it");
        }
    }

    private boolean isOpen() {
        return !isClosed && !store.isClosed();
    }

    @Override
    public final void close() {
        isClosed = true;
        sources.forEach(Subscription::close);
    }
}
