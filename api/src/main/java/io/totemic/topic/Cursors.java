/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.async.Refresh;
import io.totemic.map.Subscription;
import io.totemic.replicated.Place;
import io.totemic.topic.data.StoredEvent;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The subscribers of a topic in this process. They follow the store as one, and are woken on a thread for callbacks, so
 * their number costs the replica nothing. Safe from any thread.
 */
final class Cursors {
    /** For the rests of all subscribers together. */
    private static final long KEPT_BYTES_MAX = 4 * 1024 * 1024;

    /** What a subscriber has not yet asked for of a page that ends at {@code next}. */
    record Rest(List<StoredEvent> events, Place next) {
        long bytes() {
            return events.stream().mapToLong(StoredEvent::bytes).sum();
        }
    }

    private final TopicStore store;
    private final Refresh waking;
    private final Set<Cursor<?>> all = new LinkedHashSet<>();

    /** The one that has waited longest comes first. */
    private final Map<Cursor<?>, Rest> rests = new LinkedHashMap<>();

    private long keptBytes;

    /** Null while there is no subscriber. */
    private Subscription following;

    private Subscription showing;

    Cursors(final TopicStore store) {
        this.store = store;
        waking = new Refresh(store.callbacks(), () -> current().forEach(Cursor::wake));
    }

    private synchronized List<Cursor<?>> current() {
        return List.copyOf(all);
    }

    synchronized void add(final Cursor<?> cursor) {
        if (all.isEmpty()) {
            following = store.follow(waking::request);
            showing = store.showSubscribers(() ->
                    current().stream().flatMap(each -> each.passed().stream()).toList());
        }
        all.add(cursor);
    }

    /** Saves a subscriber that asks for a few events at a time from reading the same page again and again. */
    synchronized void keep(final Cursor<?> cursor, final Rest rest) {
        if (all.contains(cursor)) {
            rests.put(cursor, rest);
            keptBytes += rest.bytes();
        }
        while (keptBytes > KEPT_BYTES_MAX) {
            take(rests.keySet().iterator().next());
        }
    }

    /** Empty if the rest has had to make room for others. */
    synchronized Optional<Rest> take(final Cursor<?> cursor) {
        final Optional<Rest> rest = Optional.ofNullable(rests.remove(cursor));
        keptBytes -= rest.map(Rest::bytes).orElse(0L);
        return rest;
    }

    synchronized void remove(final Cursor<?> cursor) {
        take(cursor);
        if (all.remove(cursor) && all.isEmpty()) {
            following.close();
            following = null;
            showing.close();
        }
    }
}
