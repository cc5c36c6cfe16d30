/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/** The open iterators of one client. Each keeps a copy of a list, which counts against the budget. */
final class Iterators<T> {

    private static final int ITERATOR_BYTES = 256;

    private record Open<T>(Iterator<T> iterator, long bytes) {}

    private final ClientChannel channel;
    private final Map<Long, Open<T>> open = new HashMap<>();
    private long lastHandle;

    Iterators(final ClientChannel channel) {
        this.channel = channel;
    }

    /** The handle of a new iterator over a list of {@code listBytes}; 0 if there is no room for it. */
    long add(final Iterator<T> iterator, final long listBytes) {
        if (!channel.tryHold(ITERATOR_BYTES + listBytes, "an iterator")) {
            return 0;
        }
        open.put(++lastHandle, new Open<>(iterator, ITERATOR_BYTES + listBytes));
        return lastHandle;
    }

    /** Null if there is no such iterator. */
    Iterator<T> get(final long handle) {
        final Open<T> found = open.get(handle);
        return found == null ? null : found.iterator;
    }

    /** Returns whether there was such an iterator. */
    boolean remove(final long handle) {
        final Open<T> removed = open.remove(handle);
        if (removed != null) {
            channel.release(removed.bytes);
        }
        return removed != null;
    }

    boolean isEmpty() {
        return open.isEmpty();
    }
}
