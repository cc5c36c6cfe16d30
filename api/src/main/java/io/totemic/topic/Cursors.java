/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic;

import io.totemic.async.Refresh;
import io.totemic.map.Subscription;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The subscribers of a topic in this process. They follow the store as one, and are woken on a thread for callbacks, so
 * their number costs the replica nothing. Safe from any thread.
 */
final class Cursors {
    private final TopicStore store;
    private final Refresh waking;
    private final Set<Cursor<?>> all = new LinkedHashSet<>();

    /** Null while there is no subscriber. */
    private Subscription following;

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
        }
        all.add(cursor);
    }

    synchronized void remove(final Cursor<?> cursor) {
        if (all.remove(cursor) && all.isEmpty()) {
            following.close();
            following = null;
        }
    }
}
