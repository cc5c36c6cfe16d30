/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.Totemic;
import io.totemic.lock.LockTable.Command;
import io.totemic.lock.LockTable.Event;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.LockTable.Reason;
import io.totemic.protocol.QuorumLease;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The locks of a {@link LockTable} for code that is no actor.
 *
 * <p>Safe from any thread. Futures are completed on the dispatcher of the table.
 */
public final class Locks {

    private final ActorRef<Command> table;

    /** The locks of the table on this node. */
    public Locks(final ActorRef<Command> table) {
        this.table = table;
    }

    /** Opens the table of this name on this node. Open it once, and on each node. */
    public static Locks open(final Totemic totemic, final String name) {
        return new Locks(LockTable.open(totemic, name));
    }

    /** What became of a request for a lock. */
    public sealed interface Attempt {}

    /** The lock was not granted. */
    public record NotHeld(Reason reason) implements Attempt {}

    /**
     * A lock that was granted. It is released by {@link #release}, {@link #close}, or the end of the table.
     *
     * <p>Check {@link #isHeld} before each use of what the lock protects, or pass on the token.
     */
    public static final class Held implements Attempt, AutoCloseable {

        private final ActorRef<Command> table;
        private final ActorRef<Event> owner;
        private final String key;
        private final CompletableFuture<QuorumLease> lease;
        private final CompletableFuture<Done> lost = new CompletableFuture<>();
        private final CompletableFuture<Done> suspended = new CompletableFuture<>();
        private final CompletableFuture<Done> released = new CompletableFuture<>();
        private final CompletableFuture<Mode> wanted = new CompletableFuture<>();
        private final Place token;
        private volatile boolean isGranted = true;
        private volatile boolean isReleased;

        Held(
                final ActorRef<Command> table,
                final ActorRef<Event> owner,
                final CompletableFuture<QuorumLease> lease,
                final LockTable.Granted granted) {
            this.table = table;
            this.owner = owner;
            this.lease = lease;
            key = granted.key();
            token = granted.token();
        }

        /** The key of the lock. */
        public String key() {
            return key;
        }

        /** Greater than those of all earlier holders. */
        public Place token() {
            return token;
        }

        /**
         * Whether the lock is certainly held at this moment. This also becomes false, without any message, when the
         * quorum lease of the node expires. It can become true again, unless {@link #whenLost} is complete: a ring that
         * changes suspends the lock, but nobody else need have had it.
         */
        public boolean isHeld() {
            final QuorumLease known = lease.getNow(null);
            return isGranted && !isReleased && known != null && known.isHeld();
        }

        /** Completes when the lock has passed to others, or when the table has stopped. */
        public CompletionStage<Done> whenLost() {
            return lost.minimalCompletionStage();
        }

        /**
         * Completes when others may be granted the lock for the first time, because its node has lost the ring or
         * quorum: stop whatever it protects. The lock may still be held again afterwards.
         */
        public CompletionStage<Done> whenSuspended() {
            return suspended.minimalCompletionStage();
        }

        /** Completes when another owner waits for the lock, with how it wants it. */
        public CompletionStage<Mode> whenWanted() {
            return wanted.minimalCompletionStage();
        }

        /** Releases the lock. Completes when the cluster has taken note of it; also if the lock was lost. */
        public CompletionStage<Done> release() {
            isReleased = true;
            isGranted = false;
            table.tell(new LockTable.Release(key, owner));
            return released.minimalCompletionStage();
        }

        /** Releases the lock, without waiting until the cluster has taken note of it. */
        @Override
        public void close() {
            release();
        }

        void on(final Event event) {
            if (event instanceof LockTable.Granted) {
                isGranted = !isReleased;
            } else if (event instanceof LockTable.Suspended) {
                isGranted = false;
                suspended.complete(Done.getInstance());
            } else if (event instanceof LockTable.Wanted waiting) {
                wanted.complete(waiting.mode());
            } else if (event instanceof LockTable.Released) {
                released.complete(Done.getInstance());
            } else {
                onLost();
            }
        }

        /** The lock has passed to others, or its owner has ended. */
        void onLost() {
            isGranted = false;
            if (!released.isDone()) {
                suspended.complete(Done.getInstance());
                lost.complete(Done.getInstance());
                released.complete(Done.getInstance());
            }
        }
    }

    /**
     * Requests a lock. Completes with {@link Held} or {@link NotHeld}.
     *
     * @param patience as in {@link LockTable.Acquire}
     * @throws IllegalArgumentException if {@code key} or {@code patience} are not permitted there
     */
    public CompletionStage<Attempt> acquire(final String key, final Mode mode, final Duration patience) {
        LockTable.check(key, patience);
        final CompletableFuture<Attempt> attempt = new CompletableFuture<>();
        table.tell(new LockTable.Call(key, mode, patience, attempt));
        return attempt.minimalCompletionStage();
    }
}
