/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;

/**
 * The locks, offices and roles that a node or a client holds, and the writes that are open under them. Work passes from
 * thread to thread, so each write counts as made under all of them. Safe from any thread. Source:
 * {@code docs/decisions/0124-locks-guard-writes.md} and {@code 0147-a-term-ends-after-its-writes.md}.
 */
@InternalApi
public final class HeldLocks {

    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    /** A lock that belongs to a thread. */
    public interface OfThread extends LockScope.Holding {
        String key();
    }

    /** The time from the grant of one lock to its release. */
    public final class Term {
        private final long firstGroup;
        private volatile boolean belongsToThread;

        /** The thread that believes that it holds the lock; null if there is none, or its end has been logged. */
        private volatile Thread owner;

        private Term(final long firstGroup) {
            this.firstGroup = firstGroup;
        }

        /**
         * The writes of this term that are still open, which its release must not overtake. The lock of a thread does
         * not wait for the blocking calls of other threads: its holder cannot know that one has begun until it is over.
         */
        public OpenWrites openWrites() {
            synchronized (HeldLocks.this) {
                current = null;
                return new OpenWrites(open.tailMap(firstGroup).values().stream()
                        .filter(group -> !belongsToThread || !group.isAwaitedByCaller())
                        .toList());
            }
        }

        /** The current thread owns the lock, and believes that it holds it. */
        public void addToThread(final OfThread lock) {
            belongsToThread = true;
            owner = Thread.currentThread();
            if (ofThread.get() == null) {
                ofThread.set(new LinkedHashSet<>());
            }
            ofThread.get().add(lock);
        }

        /** The current thread has left the lock, or has been told of its loss. */
        public void removeFromThread(final OfThread lock) {
            owner = null;
            final Set<OfThread> locks = ofThread.get();
            if (locks != null && locks.remove(lock) && locks.isEmpty()) {
                ofThread.remove();
            }
        }

        /** Logs, once, if the thread that holds this lock has ended. As in the JDK, the lock then stays held. */
        public void warnIfThreadHasEnded(final String key) {
            final Thread thread = owner;
            // A thread may have left the lock just before it ended.
            if (thread != null && !thread.isAlive() && owner != null) {
                owner = null;
                LOCK.warn(
                        "Thread {} has ended without unlocking {}. Nobody gets that lock until this node or client"
                                + " is closed. Call unlock() in a finally block",
                        thread.getName(),
                        key);
            }
        }
    }

    @SuppressWarnings("ThreadLocalUsage") // the locks of one node say nothing about the writes of another
    private final ThreadLocal<Set<OfThread>> ofThread = new ThreadLocal<>();

    private final TreeMap<Long, WriteGroup> open = new TreeMap<>();
    private volatile List<LockScope.Holding> holdings = List.of();
    private long lastGroup;

    /** Takes the writes that do not block, until a term begins or ends; null if it has none yet. */
    private WriteGroup current;

    /** Writes from now on are made under these locks. Call this before the application hears of the grant. */
    public synchronized void add(final LockScope.Holding holding) {
        final List<LockScope.Holding> all = new ArrayList<>(holdings);
        all.add(holding);
        holdings = all;
        current = null;
    }

    /** Later writes have nothing to do with these locks. */
    public synchronized void remove(final LockScope.Holding holding) {
        final List<LockScope.Holding> rest = new ArrayList<>(holdings);
        if (rest.remove(holding)) {
            holdings = rest;
            current = null;
        }
    }

    /** A lock is granted. Call this too before the application hears of that. */
    public synchronized Term beginTerm() {
        current = null;
        return new Term(lastGroup + 1);
    }

    /** Begins a write that has nothing to do with the current thread. */
    public PendingWrite beginWrite() {
        return begin(false);
    }

    /** Begins a write of the current thread, which is also given up if that thread has lost a lock unawares. */
    public PendingWrite beginWriteOfThread(final boolean isBlocking) {
        final Set<OfThread> locks = ofThread.get();
        if (locks == null) {
            return begin(isBlocking);
        }
        // A lock that is held after the write has begun is in its scope.
        final PendingWrite write = begin(isBlocking);
        final List<LockScope.Holding> unheld = new ArrayList<>(locks);
        unheld.removeIf(lock -> lock.standing() == LockScope.Standing.SAFE);
        return unheld.isEmpty() ? write : write.alsoUnder(unheld);
    }

    /** Whether the current thread has taken a lock, and has neither left it nor been told of its loss. */
    public boolean isThreadUnderLock() {
        return ofThread.get() != null;
    }

    /** The key of a lock that the current thread has lost, and has neither left nor been told about. */
    public Optional<String> lostByThread() {
        final Set<OfThread> locks = ofThread.get();
        return locks == null
                ? Optional.empty()
                : locks.stream()
                        .filter(lock -> lock.standing() == LockScope.Standing.LOST)
                        .map(OfThread::key)
                        .findFirst();
    }

    private PendingWrite begin(final boolean isBlocking) {
        if (holdings.isEmpty()) {
            return PendingWrite.UNGUARDED;
        }
        synchronized (this) {
            if (isBlocking) {
                return PendingWrite.in(newGroup(true));
            }
            if (current == null || !current.join()) {
                current = newGroup(false);
            }
            return PendingWrite.in(current);
        }
    }

    private WriteGroup newGroup(final boolean isBlocking) {
        final long number = ++lastGroup;
        final WriteGroup group = new WriteGroup(holdings, isBlocking, () -> forget(number));
        open.put(number, group);
        return group;
    }

    private synchronized void forget(final long group) {
        open.remove(group);
    }
}
