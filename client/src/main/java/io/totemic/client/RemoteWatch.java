/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.wire.Transport;
import io.totemic.map.EncodedKey;
import io.totemic.map.Subscription;
import io.totemic.map.data.Bytes;
import io.totemic.map.data.Stored;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * A listener on a client. Its node says only which keys have changed; this class reads them, and tells the listener of
 * those whose version is new. So nothing queues up behind a slow listener, and a move to another node loses nothing.
 */
final class RemoteWatch implements Subscription {
    private static final Duration READ_WITHIN = Duration.ofSeconds(30);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    /** A listener that is further behind compares all its entries. */
    private static final int NOTED_KEYS_MAX = 1_024;

    private final ClientMap<?, ?> store;
    private final Transport transport;
    private final EncodedKey key;
    private final boolean isPrefix;
    private final BiConsumer<Bytes, Optional<Stored>> listener;
    private final List<Subscription> sources = new ArrayList<>();
    private final Set<Bytes> noted = new TreeSet<>();
    private boolean isAllNoted;
    private boolean isReading;
    private volatile boolean isClosed;

    // Used only by the one read that is under way.
    private final Map<Bytes, Place> told = new HashMap<>();
    private boolean hasRead;

    RemoteWatch(
            final ClientMap<?, ?> store,
            final EncodedKey key,
            final boolean isPrefix,
            final BiConsumer<Bytes, Optional<Stored>> listener) {
        this.store = store;
        transport = store.calls.loop.transport;
        this.key = key;
        this.isPrefix = isPrefix;
        this.listener = listener;
    }

    Subscription start() {
        try {
            key.known().forEach(spelling -> sources.add(store.follow(spelling, isPrefix, this::onChanged)));
        } catch (final IllegalStateException tooMany) {
            close();
            throw tooMany;
        }
        return this;
    }

    private void onChanged(final Optional<List<Bytes>> keys) {
        synchronized (this) {
            keys.ifPresent(noted::addAll);
            isAllNoted |= keys.isEmpty() || noted.size() > NOTED_KEYS_MAX;
            if (isAllNoted) {
                noted.clear();
            }
        }
        readNoted();
    }

    private void readNoted() {
        final List<EncodedKey> keys;
        synchronized (this) {
            if (isReading || !isOpen() || (!isAllNoted && noted.isEmpty())) {
                return;
            }
            keys = isPrefix ? noted.stream().map(EncodedKey::exactly).toList() : List.of(key);
            noted.clear();
            isAllNoted = false;
            isReading = true;
        }
        final Terms terms = new Terms(transport.nowNs() + READ_WITHIN.toNanos(), false);
        (keys.isEmpty() ? readAll(terms) : readEach(keys, terms))
                .whenCompleteAsync(this::onRead, transport.callbacks());
    }

    private CompletionStage<Map<Bytes, Optional<Stored>>> readAll(final Terms terms) {
        return store.list(key.bytes(), terms)
                .thenApplyAsync(
                        listing -> {
                            final Map<Bytes, Optional<Stored>> entries = new TreeMap<>();
                            told.keySet().forEach(each -> entries.put(each, Optional.empty()));
                            listing.state().entries().forEach((each, stored) -> entries.put(each, Optional.of(stored)));
                            return entries;
                        },
                        transport.callbacks());
    }

    private CompletionStage<Map<Bytes, Optional<Stored>>> readEach(final List<EncodedKey> keys, final Terms terms) {
        final Map<Bytes, Optional<Stored>> entries = Collections.synchronizedMap(new TreeMap<>());
        return CompletableFuture.allOf(keys.stream()
                        .map(each -> store.get(each, terms).thenAccept(stored -> entries.put(each.bytes(), stored)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> entries);
    }

    private void onRead(final Map<Bytes, Optional<Stored>> entries, final Throwable failure) {
        if (failure == null) {
            entries.forEach(this::tell);
            hasRead = true;
        } else if (isOpen()) {
            transport.schedule(RETRY_AFTER.toNanos(), () -> onChanged(Optional.empty()));
        }
        synchronized (this) {
            isReading = false;
        }
        readNoted();
    }

    private void tell(final Bytes changed, final Optional<Stored> stored) {
        final Place version = stored.map(Stored::version).orElse(null);
        final Place before = version == null ? told.remove(changed) : told.put(changed, version);
        if (isOpen() && (!Objects.equals(before, version) || (!isPrefix && !hasRead))) {
            try {
                listener.accept(changed, stored);
            } catch (final Throwable thrown) {
                Loop.LOG.error("The listener of a map has failed, or an entry cannot be read for it", thrown);
            }
        }
    }

    private boolean isOpen() {
        return !isClosed && !store.isClosed();
    }

    @Override
    public void close() {
        isClosed = true;
        sources.forEach(Subscription::close);
    }
}
