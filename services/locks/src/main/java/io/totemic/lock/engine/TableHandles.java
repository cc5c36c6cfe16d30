/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.calls.PendingCalls;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;

/** The objects through which callers use a table, and which must learn of its end. Part of the actor of the table. */
final class TableHandles {

    /**
     * Weak, because a program may wrap the table anew for each call. A pending call keeps its own alive. Each has a
     * number, so that they end in the same order in each run of a simulation.
     */
    private final Map<PendingCalls, Long> handles = new WeakHashMap<>();

    private long attachments;

    /** Those that wait for the end, and so must stay. */
    private final Set<PendingCalls> closers = new HashSet<>();

    void attach(final PendingCalls calls) {
        handles.putIfAbsent(calls, attachments++);
    }

    /** Whether this is the first handle that closes the table. */
    boolean close(final PendingCalls calls) {
        return closers.add(calls) && closers.size() == 1;
    }

    boolean isClosing() {
        return !closers.isEmpty();
    }

    Collection<PendingCalls> inOrder() {
        final TreeMap<Long, PendingCalls> inOrder = new TreeMap<>();
        handles.forEach((calls, number) -> inOrder.put(number, calls));
        return inOrder.values();
    }
}
