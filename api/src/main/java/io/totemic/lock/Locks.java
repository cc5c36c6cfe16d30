/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.NamePrefix;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.async.ThreadStays;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.apache.pekko.Done;

/**
 * The locks of a {@link LockTable} for code that is no actor.
 *
 * <p>Safe from any thread. Every future completes, on a thread that may block. At most 32 768 futures are pending.
 */
public final class Locks implements AutoCloseable {

    private final LockEngine.Table table;
    private final NamePrefix keys;
    private final ThreadLocks ofThreads;

    private final class OfThreads extends ThreadLocks {
        private final String name;

        private OfThreads(final String name, final boolean namesFencesByKeys) {
            super(keys, namesFencesByKeys);
            this.name = name;
        }

        @Override
        protected String table() {
            return name;
        }

        @Override
        protected ThreadLocks.Outcome await(final String key, final Mode mode, final Duration timeout) {
            return outcomeOf(table.acquireBlocking(key, mode, timeout).join());
        }

        @Override
        protected ThreadLocks.Outcome awaitInterruptibly(final String key, final Mode mode, final Duration timeout)
                throws InterruptedException {
            return outcomeOf(awaitAttempt(key, mode, timeout));
        }
    }

    @InternalApi
    public Locks(
            final String name, final LockEngine.Table table, final NamePrefix keys, final boolean namesFencesByKeys) {
        this.table = table;
        this.keys = keys;
        ofThreads = new OfThreads(name, namesFencesByKeys);
    }

    /**
     * Opens the table of this name on this node. Open it once, and on each node.
     *
     * @throws IllegalArgumentException if the name has more than 114 bytes
     */
    public static Locks open(final Totemic totemic, final String name) {
        return open((TotemicNode) totemic, name);
    }

    /** The same on any node, such as one of the test kit. */
    public static Locks open(final TotemicNode totemic, final String name) {
        final String table = LockEngine.resolve(totemic, name);
        return new Locks(
                table,
                LockEngine.of(totemic).open(totemic, table),
                LockEngine.prefixOfKeys(totemic, table),
                LockEngine.namesFencesByKeys(totemic, table));
    }

    /** What became of a request for a lock, on a node or on a client. It and its cases need no Pekko. */
    public sealed interface Attempt {}

    /**
     * The lock was not granted. Only {@link Reason#BUSY} means that somebody else has it.
     *
     * @param explanation for people; it has no part in {@code equals}
     */
    public record NotHeld(Reason reason, String explanation) implements Attempt {
        /** Whether the table serves, and only the takeover delay was in the way. */
        public boolean isTakeoverPending() {
            return LockEngine.TAKEOVER.equals(explanation) || LockEngine.STARTING.equals(explanation);
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof NotHeld that && reason == that.reason;
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(reason);
        }
    }

    /**
     * A lock that was granted. It is released by {@link #release}, {@link #close}, or the end of its table or client.
     *
     * <p>Check {@link #isHeld} before each use of what the lock protects, or pass on the token. Always release it: a
     * node that leaves waits for that.
     */
    public static final class Held implements Attempt, AutoCloseable {

        private final String key;
        private final LockGrant caller;
        private final LockEngine.News news;
        private final Place token;

        @InternalApi
        public Held(final String key, final LockGrant caller, final LockEngine.News news, final Place token) {
            this.key = key;
            this.news = news;
            this.caller = caller;
            this.token = token;
        }

        /** The key of the lock, as {@link FencedLock#key} gives it. */
        public String key() {
            return key;
        }

        /** Greater than those of all earlier holders. */
        public Place token() {
            return token;
        }

        /**
         * Whether the lock is certainly held at this moment. This also becomes false, without any message, when the
         * lease of the node or client runs out. It can become true again, unless {@link #whenLost} is complete: a ring
         * that changes suspends the lock, but nobody else need have had it.
         *
         * <p>A thread that gets true has its writes refused once the lock is lost, until it asks again or the lock is
         * released.
         */
        public boolean isHeld() {
            final boolean isHeld = caller.isHeld();
            if (isHeld) {
                relyOn();
            } else {
                ThreadStays.leave(caller);
            }
            return isHeld;
        }

        /** Completes when the lock has passed to others, or when its table, node or client is closed. */
        public CompletionStage<Void> whenLost() {
            return news.lost().minimalCompletionStage();
        }

        /**
         * Completes when others may be granted the lock for the first time, because its node has lost the ring or
         * quorum, or its client the lease: stop whatever it protects. The lock may still be held again afterwards.
         */
        public CompletionStage<Void> whenSuspended() {
            return news.suspended().minimalCompletionStage();
        }

        /** Why the lock was last suspended or lost, for people; empty if it never was. */
        public Optional<String> trouble() {
            return caller.trouble();
        }

        /** For how long from before this call a client certainly holds the lock; zero on a node. */
        @InternalApi
        public Duration remaining() {
            return caller.remaining();
        }

        /**
         * Completes when another owner waits for the lock, with how it wants it. A client is not told of that, so there
         * the stage fails with {@code UnsupportedOperationException}.
         */
        public CompletionStage<Mode> whenWanted() {
            return news.wanted().minimalCompletionStage();
        }

        /** Releases the lock. Completes when the cluster has taken note of it; also if it was lost, or quorum is. */
        public CompletionStage<Void> release() {
            caller.release();
            return news.released().minimalCompletionStage();
        }

        /** Releases the lock, without waiting until the cluster has taken note of it. */
        @Override
        public void close() {
            caller.release();
        }

        /**
         * Shares an exclusive lock from now on, as {@link FencedLock#unlock} does, but without waiting. The simulator
         * needs this, because it cannot block.
         */
        @InternalApi
        public void downgrade() {
            final var _ = caller.downgrade();
        }

        void relyOn() {
            ThreadStays.enter(Assurance.ofLock(caller));
        }

        LockGrant caller() {
            return caller;
        }

        @Override
        public String toString() {
            return "Held[key=" + key() + ", token=" + token + "]";
        }
    }

    /**
     * Requests a lock. Completes with {@link Held} or {@link NotHeld}. If this future is cancelled or times out, the
     * request is withdrawn, and a grant that was on its way is released. So it is if all stages that depend on it are
     * given up; if the lock was granted before, their functions still run.
     *
     * @param timeout as in {@link LockTable.Acquire}
     * @throws IllegalArgumentException if {@code key} or {@code timeout} are not permitted there
     */
    public CompletionStage<Attempt> acquire(final String key, final Mode mode, final Duration timeout) {
        return table.acquire(keys.resolve(key), mode, timeout, false);
    }

    /**
     * Like {@link #acquire}, but answers when a positive timeout is over, even if the table is starting or the cluster
     * is slow. Pekko expects that of a lease.
     */
    @InternalApi
    public CompletionStage<Attempt> acquireWithin(final String key, final Mode mode, final Duration timeout) {
        return table.acquire(keys.resolve(key), mode, Objects.requireNonNull(timeout, "timeout"), true);
    }

    private ThreadLocks.Outcome outcomeOf(final Attempt attempt) {
        return attempt instanceof NotHeld refused
                ? new ThreadLocks.Refused(refused.explanation(), isFinal(refused))
                : new ThreadLocks.Granted(((Held) attempt).caller());
    }

    /** Whether the request was refused because no lock will ever be granted here again. */
    private boolean isFinal(final NotHeld refused) {
        return refused.reason() == Reason.NOT_SERVING && table.hasEnded();
    }

    /**
     * Like {@link #acquire}, but waits for the answer. Needs no thread for callbacks, and is not refused because too
     * many calls are pending.
     *
     * @throws InterruptedException if the thread is interrupted; it does not hold the lock then
     */
    public Attempt tryLock(final String key, final Mode mode, final Duration timeout) throws InterruptedException {
        final Attempt attempt = awaitAttempt(keys.resolve(key), mode, timeout);
        if (attempt instanceof Held held) {
            held.caller.term().share();
        }
        return attempt;
    }

    private Attempt awaitAttempt(final String key, final Mode mode, final Duration timeout)
            throws InterruptedException {
        final CompletableFuture<Attempt> attempt = table.acquireBlocking(key, mode, timeout);
        try {
            return attempt.get();
        } catch (final InterruptedException e) {
            if (!attempt.cancel(false) && attempt.join() instanceof Held late) {
                late.close();
            }
            throw e;
        } catch (final ExecutionException e) {
            throw new IllegalStateException("an attempt does not fail", e);
        }
    }

    /** The lock of this key as one of the JDK, which a thread owns and may enter again. Readers share it. */
    public FencedReadWriteLock readWriteLock(final String key) {
        return ofThreads.readWriteLock(key);
    }

    /** What this node knows of a lock. Sends nothing to other nodes. */
    public CompletionStage<LockTable.State> state(final String key) {
        LockTable.check(key, null);
        return table.state(keys.resolve(key));
    }

    CompletionStage<Optional<Leader>> leader() {
        return table.leader();
    }

    /** Whether this was closed, or its table has stopped. */
    public boolean isClosed() {
        return table.isClosed();
    }

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    public void close() {
        table.close();
    }

    /**
     * Closes the table on this node. Requests are refused, and holders lose their locks. Each passes on when its holder
     * releases it, or else after {@code totemic.replicas.hand-over}. Completes when the table has stopped.
     */
    public CompletionStage<Done> closeAsync() {
        close();
        return table.whenStopped();
    }
}
