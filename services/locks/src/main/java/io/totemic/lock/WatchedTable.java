/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.lock.core.TableState;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/** A lock table for a service that decides by its queues what to request. Safe from any thread. */
@InternalApi
public final class WatchedTable {

    /**
     * The table at one place.
     *
     * @param isInForce false while the replicas agree on a new ring
     */
    public record Snapshot(TableState state, Place place, boolean isInForce) {

        /** What a node without quorum knows. */
        public static final Snapshot UNKNOWN = new Snapshot(TableState.EMPTY, Place.NONE, false);
    }

    private final Locks locks;

    public WatchedTable(final Locks locks) {
        this.locks = locks;
    }

    /** Sets the one watcher. It runs on the actor of the table, and must only pass the news on. */
    public void watch(final Consumer<Snapshot> watcher) {
        locks.watch(watcher);
    }

    /**
     * Requests a lock without a time limit. Releasing the result withdraws a request that still waits. The actions run
     * on any thread, and must only pass the news on.
     *
     * @return empty if the table is closed, which {@code onRefused} hears too
     */
    public Optional<LockGrant> request(
            final String key,
            final LockTable.Mode mode,
            final Runnable onChange,
            final Consumer<Locks.NotHeld> onRefused) {
        final AtomicReference<LockGrant> request = new AtomicReference<>();
        locks.acquireWatched(key, mode, caller -> {
                    caller.onChange(onChange);
                    request.set(caller);
                })
                .thenAccept(attempt -> {
                    if (attempt instanceof Locks.NotHeld refused) {
                        onRefused.accept(refused);
                    }
                });
        return Optional.ofNullable(request.get());
    }
}
