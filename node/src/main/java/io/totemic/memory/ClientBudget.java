/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import io.totemic.budget.Fill;
import io.totemic.log.NodeLoggers;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/**
 * The memory that all clients of a node, C programs and HTTP, may make it hold together.
 *
 * <p>It is a {@link Pool}, whose users are the kinds of {@link Use}. The small requests of each kind are a user of
 * their own, so that a modest client works beside greedy ones. Events arrive whether there is room or not; whoever
 * holds them slows their senders down. Safe from any thread.
 */
@InternalApi
public final class ClientBudget {

    /** The smallest limit: a few connections and messages of 1 MiB must fit. */
    public static final long LIMIT_MIN_BYTES = 8L << 20;

    private static final Logger LOG = NodeLoggers.get("totemic.IPC");
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    /** What memory is used for. What a client can keep for ever has a low weight, so that the rest keeps moving. */
    public enum Use {
        CONNECTIONS(Weight.CONNECTIONS),
        MESSAGES(Weight.MESSAGES),
        /** Events that programs have not read yet. They are only counted, and never refused. */
        EVENTS(Weight.MESSAGES),
        KEYS(Weight.KEYS),
        HANDLES(Weight.HANDLES),
        HTTP(Weight.HTTP),
        HTTP_CONNECTIONS(Weight.HTTP_CONNECTIONS);

        private final Weight weight;

        Use(final Weight weight) {
            this.weight = weight;
        }
    }

    /** One user of the pool. */
    private record User(Use use, boolean isSmall) {}

    /** The figures of one moment. {@code refusals} counts requests that were refused or made to wait. */
    public record Usage(long usedBytes, long limitBytes, long refusals) {

        /** Whether operators are warned. */
        public boolean isNearlyFull() {
            return Fill.isNearlyFull(usedBytes, limitBytes);
        }

        /** The warning. */
        public String sentence() {
            return "clients of this node use " + Fill.of(usedBytes, limitBytes)
                    + ". At the limit, they wait or are refused: look for one that does not read, or raise"
                    + " totemic.clients.budget";
        }
    }

    private final long limitBytes;
    private final Map<User, Long> bytesByUser = new HashMap<>();
    private volatile long usedBytes;
    private volatile long eventBytes;
    private long refusals;
    private long warnedAtNs = System.nanoTime() - WARNING_INTERVAL_NS;
    private long refusalLoggedAtNs = warnedAtNs;

    /** A budget of {@code limitBytes}; 0 for a quarter of the heap. */
    public ClientBudget(final long limitBytes) {
        final long heapBytes = Runtime.getRuntime().maxMemory();
        this.limitBytes = Math.max(
                LIMIT_MIN_BYTES, limitBytes == 0 ? HeapShares.of(heapBytes).clients() : limitBytes);
        if (limitBytes != 0 && limitBytes < LIMIT_MIN_BYTES) {
            LOG.warn(
                    "totemic.clients.budget is {} bytes; the least is {} MiB, which is used",
                    limitBytes,
                    LIMIT_MIN_BYTES >> 20);
        } else if (limitBytes > heapBytes / 2) {
            LOG.warn(
                    "totemic.clients.budget is more than half of the heap of {} MiB: clients can exhaust it",
                    heapBytes >> 20);
        }
    }

    /** An account that holds nothing yet. */
    public Account open(final Use use) {
        return new Account(use, 0);
    }

    /** An account whose first {@code prepaidBytes} cost nothing, because another account holds them. */
    public Account open(final Use use, final long prepaidBytes) {
        return new Account(use, prepaidBytes);
    }

    /** The figures now. */
    public synchronized Usage usage() {
        return new Usage(usedBytes, limitBytes, refusals);
    }

    /** The most that can ever be taken for this use. */
    public long mostBytes(final Use use) {
        return new Pool(limitBytes).shareOf(use.weight, 0);
    }

    /** Whether clients must keep up with their events, because there is little room for more. */
    public boolean isTight() {
        return eventBytes > limitBytes / 4 || usedBytes > limitBytes - limitBytes / 4;
    }

    /** Whether events have used up the room that was left for them. */
    public boolean isExceeded() {
        return usedBytes > limitBytes;
    }

    /** Whether there is room for events again. */
    public boolean isRelieved() {
        return usedBytes <= limitBytes - limitBytes / 16;
    }

    /** A client was refused or made to wait, for example with "a connection". */
    public synchronized void onRefused(final String what) {
        refusals++;
        if (System.nanoTime() - refusalLoggedAtNs >= WARNING_INTERVAL_NS) {
            refusalLoggedAtNs = System.nanoTime();
            LOG.warn(
                    "The budget for clients has no room for {}: {} of {} MiB are used, {} refusals so far"
                            + " (totemic.clients.budget)",
                    what,
                    usedBytes >> 20,
                    limitBytes >> 20,
                    refusals);
        }
    }

    /** What a client is told that was refused, for example with "a listener". */
    public static String refusalOf(final String what) {
        return "the budget for clients has no room for " + what
                + ": try again, or give the node more heap or raise totemic.clients.budget";
    }

    private synchronized boolean tryAdd(final User user, final long bytes) {
        // Events do not stop small requests. They count twice for large messages: each becomes an event, and those who
        // have sent the waiting ones may send as many again.
        final int timesEvents = user.isSmall ? 0 : user.use == Use.MESSAGES ? 2 : 1;
        final boolean hasRoom = new Pool(limitBytes)
                .admits(
                        user.isSmall ? Weight.SMALL_REQUESTS : user.use.weight,
                        usedBytes + (timesEvents - 1) * eventBytes,
                        bytesByUser.getOrDefault(user, 0L),
                        bytes);
        if (hasRoom) {
            add(user, bytes);
        }
        return hasRoom;
    }

    private synchronized void add(final User user, final long bytes) {
        bytesByUser.merge(user, bytes, Long::sum);
        usedBytes += bytes;
        eventBytes += user.use == Use.EVENTS ? bytes : 0;
        if (bytes > 0
                && Fill.isNearlyFull(usedBytes, limitBytes)
                && System.nanoTime() - warnedAtNs >= WARNING_INTERVAL_NS) {
            warnedAtNs = System.nanoTime();
            LOG.warn("Nearly full: {}", usage().sentence());
        }
    }

    /** What one client holds for one use. Closing it returns everything. */
    public final class Account implements AutoCloseable {

        private final Use use;
        private final long prepaidBytes;
        private long heldBytes;

        /** The part of the cost that counts as small requests. It is the first to be returned. */
        private long smallBytes;

        private boolean isClosed;

        private Account(final Use use, final long prepaidBytes) {
            this.use = use;
            this.prepaidBytes = prepaidBytes;
        }

        /** Takes {@code bytes} if there is room. */
        public boolean tryTake(final long bytes) {
            return tryTake(bytes, false);
        }

        /** The same; a request that {@code isSmall} does not compete with the large ones of its kind. */
        public synchronized boolean tryTake(final long bytes, final boolean isSmall) {
            final long cost = costOf(bytes);
            if (isClosed || (cost > 0 && !tryAdd(new User(use, isSmall), cost))) {
                return false;
            }
            smallBytes += isSmall ? cost : 0;
            heldBytes += bytes;
            return true;
        }

        /** Counts bytes that are in memory already, whether there is room or not. */
        public synchronized void take(final long bytes) {
            if (!isClosed) {
                final long cost = costOf(bytes);
                heldBytes += bytes;
                final long ofSmall = Math.clamp(cost, -smallBytes, 0);
                if (ofSmall != 0) {
                    smallBytes += ofSmall;
                    add(new User(use, true), ofSmall);
                }
                if (cost != ofSmall) {
                    add(new User(use, false), cost - ofSmall);
                }
            }
        }

        /** Returns bytes that were taken. */
        public void release(final long bytes) {
            take(-bytes);
        }

        /** What this account holds. */
        public synchronized long heldBytes() {
            return heldBytes;
        }

        private long costOf(final long bytes) {
            return Math.max(0, heldBytes + bytes - prepaidBytes) - Math.max(0, heldBytes - prepaidBytes);
        }

        @Override
        public synchronized void close() {
            release(heldBytes);
            isClosed = true;
        }
    }
}
