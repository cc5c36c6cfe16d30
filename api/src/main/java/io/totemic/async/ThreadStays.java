/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The stays of the current thread, the innermost last. */
@InternalApi
public final class ThreadStays {

    private static final int PRUNED_FROM = 8;

    /** Null for a thread without stays, so that a pool of the application keeps nothing of a node. */
    private static final ThreadLocal<ThreadStays> OF_THREAD = new ThreadLocal<>();

    /** Null until the thread changes its stays. */
    private Map<Object, Stay> byKey;

    /** Null if it is out of date. */
    private List<Stay> list;

    private int pruneAt = PRUNED_FROM;

    private ThreadStays(final List<Stay> list) {
        this.list = list;
    }

    /** A list that does not change. */
    public static List<Stay> current() {
        final ThreadStays stays = OF_THREAD.get();
        if (stays == null) {
            return List.of();
        }
        if (stays.list == null) {
            stays.list = List.copyOf(stays.byKey.values());
        }
        return stays.list;
    }

    /** Adds a stay, in place of the one under the same key. */
    public static void enter(final Stay stay) {
        if (OF_THREAD.get() == null) {
            OF_THREAD.set(new ThreadStays(List.of()));
        }
        final ThreadStays stays = OF_THREAD.get();
        final Map<Object, Stay> all = stays.toChange();
        if (all.size() >= stays.pruneAt) {
            all.values().removeIf(each -> !each.binds());
            stays.pruneAt = Math.max(PRUNED_FROM, 2 * all.size());
        }
        all.put(stay.key(), stay);
    }

    /** Removes the stay under this key, if there is one. */
    public static void leave(final Object key) {
        final ThreadStays stays = OF_THREAD.get();
        if (stays != null && stays.toChange().remove(key) != null && stays.byKey.isEmpty()) {
            OF_THREAD.remove();
        }
    }

    /** Removes all stays of the current thread. */
    public static void leaveAll() {
        OF_THREAD.remove();
    }

    private Map<Object, Stay> toChange() {
        if (byKey == null) {
            byKey = new LinkedHashMap<>();
            list.forEach(stay -> byKey.put(stay.key(), stay));
        }
        list = null;
        return byKey;
    }

    /** Runs a step with exactly these stays. Afterwards the thread has those that it had before. */
    public static <T> T within(final List<Stay> stays, final Supplier<T> step) {
        final ThreadStays outer = OF_THREAD.get();
        OF_THREAD.set(stays.isEmpty() ? null : new ThreadStays(stays));
        try {
            return step.get();
        } finally {
            OF_THREAD.set(outer);
        }
    }

    /** Runs a task of a pool, which has nothing to do with the tasks before and after it. */
    public static void apart(final Runnable task) {
        final var _ = within(List.of(), () -> {
            task.run();
            return null;
        });
    }
}
