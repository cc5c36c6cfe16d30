/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.async.LockScope.Holding;
import io.totemic.async.LockScope.Standing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The terms of one node or client, and the writes that are open in them. A write belongs to the terms in which its
 * thread stays, and to all that are {@linkplain OpenTerm#share shared}. Safe from any thread. Source:
 * {@code docs/decisions/0181-a-term-owns-its-work.md}.
 */
@InternalApi
public final class OpenTerms {

    private final TreeMap<Long, WriteGroup> groups = new TreeMap<>();

    /** How many shared terms each source confirms. A write looks at the sources, since one may have thousands. */
    private final Map<Holding, Integer> shared = new LinkedHashMap<>();

    private volatile int terms;
    private long lastGroup;

    /** Takes the writes that do not block and come from no stay, until a term begins or ends; null if it has none. */
    private WriteGroup current;

    /**
     * A lock is granted. Call this before the application hears of that.
     *
     * @param source says whether the lock is certain now, and must become safe again only after a loss was reported
     */
    public synchronized OpenTerm begin(final Holding source, final LongSupplier clock) {
        terms++;
        current = null;
        return new OpenTerm(this, source, clock, lastGroup + 1);
    }

    /** Begins a write whose caller is not known, such as one that comes as a message. */
    public PendingWrite beginWrite() {
        return begin(List.of(), false);
    }

    /** Begins a write that a thread with these stays has called. */
    public PendingWrite begin(final List<Stay> stays, final boolean isBlocking) {
        if (terms == 0 && stays.isEmpty()) {
            return PendingWrite.UNGUARDED;
        }
        synchronized (this) {
            // A table that does not serve must not hold up all writes of its node for ever.
            final List<Holding> sources = new ArrayList<>(shared.keySet());
            sources.removeIf(source -> source.standing() == Standing.LOST);
            if (isBlocking || !stays.isEmpty()) {
                return PendingWrite.in(newGroup(sources, stays, isBlocking));
            }
            if (current == null || !current.sources.equals(sources) || !current.join()) {
                current = newGroup(sources, stays, false);
            }
            return PendingWrite.in(current);
        }
    }

    /** The stays of the current thread that concern this node or client. */
    public List<Stay> staysOfThread() {
        final List<Stay> all = ThreadStays.current();
        return all.isEmpty()
                ? all
                : all.stream().filter(stay -> stay.guards(this) && stay.binds()).toList();
    }

    private WriteGroup newGroup(final List<Holding> sources, final List<Stay> stays, final boolean isBlocking) {
        final long number = ++lastGroup;
        final WriteGroup group = new WriteGroup(sources, stays, isBlocking, () -> forget(number));
        groups.put(number, group);
        return group;
    }

    private synchronized void forget(final long group) {
        groups.remove(group);
    }

    synchronized List<WriteGroup> groupsFrom(final long first, final Predicate<WriteGroup> isWanted) {
        current = null;
        return groups.tailMap(first).values().stream().filter(isWanted).toList();
    }

    synchronized void countShared(final Holding source, final int change) {
        shared.merge(source, change, (before, added) -> before + added == 0 ? null : before + added);
    }

    synchronized void onEnded() {
        terms--;
    }
}
