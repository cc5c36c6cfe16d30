/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.map;

import io.totemic.annotation.InternalApi;
import io.totemic.calls.LockScope;
import io.totemic.map.core.Bytes;
import io.totemic.map.core.MapResult;
import io.totemic.map.core.Stored;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A client's way to the bytes of one map. Calls are made in their order. Each future completes soon after its deadline
 * at the latest, on a thread that must not be held up; one that is cancelled is not sent any more.
 */
@InternalApi
public interface MapStore {
    /** Entries at one place in the order. */
    record Listing(Place place, SortedMap<Bytes, Stored> entries) {}

    /**
     * The terms of a call.
     *
     * @param isBlocking whether a thread waits for the call, which is then never refused for lack of room
     * @param scope the locks that were held at the call, which guard all its writes, however late they are sent
     */
    record Terms(long deadlineNs, boolean isBlocking, LockScope scope) {
        /** Of a call that writes nothing for the application. */
        public Terms(final long deadlineNs, final boolean isBlocking) {
            this(deadlineNs, isBlocking, LockScope.NONE);
        }
    }

    /** The terms of a call that the application makes now. */
    Terms terms(Duration timeout, boolean isBlocking);

    CompletableFuture<Optional<Stored>> get(EncodedKey key, Terms terms);

    CompletableFuture<Integer> size(Terms terms);

    CompletableFuture<Listing> list(Bytes prefix, Terms terms);

    CompletableFuture<MapResult> write(EncodedWrites writes, Terms terms);

    CompletableFuture<?> destroy(Terms terms);

    /**
     * Tells {@code onChanged} which keys have changed. It receives nothing if any may have, as at the beginning.
     *
     * @throws IllegalStateException if the client has too many watches
     */
    Subscription watch(Bytes key, boolean isPrefix, Consumer<Optional<List<Bytes>>> onChanged);

    /** The clock of the deadlines. */
    long nowNs();

    /** Runs a short task later. */
    void later(Duration delay, Runnable task);

    /** The threads for code of the application. */
    Executor callbacks();

    boolean isClosed();

    void close();
}
