/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Many locks of the cluster, each with a key, in one group. Spawn a table under the same name on each node that has
 * actors which request locks; they send their requests to the one on their node. Code without an actor uses
 * {@link Locks}.
 *
 * <p>A lock is held by one owner, or by several that share it. Requests for a lock wait in one queue, in the order in
 * which the cluster received them. An owner that wants to share the lock waits behind one that wants it alone, so that
 * neither can wait for ever. A lock passes on when its holder releases it, when its holder or the table on its node
 * stops, or when its node is not among those that continue with quorum. All locks of a lost node are released at one
 * place in the order.
 *
 * <p>Guarantees, for each lock:
 *
 * <ul>
 *   <li><b>In the order of events</b>, nobody is granted the lock before the previous holders have lost it. A grant has
 *       a greater token than all earlier ones, across all partitions and restarts; those that share the lock at the
 *       same time have the same token. A resource that refuses smaller tokens than it has seen is safe whatever clocks
 *       and pauses do.
 *   <li><b>By the clock</b>, nobody receives {@link Granted} while an earlier holder has not been notified that its
 *       grant is over, <i>provided</i> that no node is delayed by more than a bound. A node that was cut off suspends
 *       its holders within {@code totemic.silence}, or without that setting within the token timeout. Holders continue
 *       while the ring changes as long as their node has its quorum lease. The remaining nodes notify nobody of a grant
 *       until that time and a margin have passed. They do not wait for a node that has certainly ended ({@link
 *       TotemicNode#hasEnded}): its process was killed or has crashed and its host has reported that, or it left in an
 *       orderly way. So a node may be delayed by that margin: 1 s with {@code totemic.silence}, otherwise the consensus
 *       timeout (4.4 s with three nodes and the default settings). This includes pauses of its JVM, a slow network and
 *       a busy dispatcher. A holder that pauses for longer acts as holder from the end of the pause until it is
 *       notified, which is as soon as its node has read what arrived meanwhile. Only tokens protect against that.
 *       After the loss of a node, only the locks that it held wait for the takeover delay.
 * </ul>
 *
 * <p>The locks are in memory, about 680 bytes of heap each. Their encoded table has at most 64 MiB.
 *
 * <p>Quorum means a primary ring here: one with a majority of the nodelist's votes. With {@code totemic { fencing:
 * external }} any quorate ring grants, also each half under {@code two_node}. Then only that fencing keeps holders
 * apart, and tokens need not grow.
 *
 * <p>A node that leaves suspends its holders, and waits until they have handled that message.
 *
 * <p>Like all actors, safe from any thread.
 */
public final class LockTable {

    private static final int KEY_LENGTH_MAX = 1_024;

    private LockTable() {}

    /** How a lock is held. */
    public enum Mode {
        /** Together with others that share the lock. */
        SHARED,
        /** By one owner. */
        EXCLUSIVE
    }

    /** The messages of the table on each node. */
    public sealed interface Command permits Acquire, Release, GetState, Internal {}

    /** The messages that the actor receives from its own parts and from its node. */
    @InternalApi
    public non-sealed interface Internal extends Command {}

    /**
     * Requests a lock. The owner is notified of everything that happens to its request, until it receives
     * {@link NotGranted}, {@link Lost} or {@link Released}, or stops. Until then, further requests of this owner for
     * the same lock are ignored, except that a holder is told its last {@link Granted} or {@link Suspended} again. So
     * an actor that is restarted learns that it still has its lock. A request that follows the owner's {@link Release}
     * is made once that release is over.
     *
     * @param key names the lock; 1 to 1024 characters
     * @param patience how long the owner waits for others, by the clock of its node; {@link Duration#ZERO} if it wants
     *     the lock only if nobody has it or waits for it; null if it waits as long as necessary. The answer of the
     *     cluster is awaited for up to 5 s even if the patience is shorter. If the node has quorum and the table is
     *     starting, the end of its takeover delay is awaited too
     */
    public record Acquire(String key, Mode mode, Duration patience, ActorRef<Event> owner) implements Command {

        public Acquire {
            check(key, patience);
            Objects.requireNonNull(mode, "mode");
            Objects.requireNonNull(owner, "owner");
        }

        /** For an owner that waits as long as necessary. */
        public Acquire(final String key, final Mode mode, final ActorRef<Event> owner) {
            this(key, mode, null, owner);
        }
    }

    /** Releases a lock, or withdraws the request if it still waits. The owner must not use the lock from here on. */
    public record Release(String key, ActorRef<Event> owner) implements Command {
        public Release {
            Objects.requireNonNull(key, "key");
        }
    }

    /** Answers at once with what this node knows of a lock. */
    public record GetState(String key, ActorRef<State> replyTo) implements Command {
        public GetState {
            Objects.requireNonNull(key, "key");
        }
    }

    /**
     * What a node knows of a lock.
     *
     * @param role the lock is up to date only while this is {@link Role#SERVING}
     * @param holders the nodes of the owners that hold the lock, or will hold it after the takeover delay
     * @param waiting number of requests that wait after those
     */
    public record State(Role role, List<NodeId> holders, int waiting) {}

    /** What an owner receives. */
    public sealed interface Event {
        /** The key of the lock. */
        String key();
    }

    /**
     * The owner holds the lock.
     *
     * @param token greater than those of all earlier holders; unchanged after {@link Suspended} if nobody else can have
     *     held the lock in between
     */
    public record Granted(String key, Place token) implements Event {}

    /**
     * The owner must stop using the lock: its node has lost the ring or quorum, so others may be granted the lock.
     * {@link Granted} or {@link Lost} follows. A ring change because nodes join, leave or crash suspends nobody.
     */
    public record Suspended(String key) implements Event {}

    /** The lock has passed to others, or the table has stopped. The owner no longer waits for the lock. */
    public record Lost(String key) implements Event {}

    /** The owner has released the lock, and the cluster has taken note of it. */
    public record Released(String key) implements Event {}

    /**
     * Another owner waits for the lock that this one holds. A holder that can continue later may give way. Repeated if
     * others begin to wait after all of these have given up.
     *
     * @param mode how the first of those that wait wants the lock
     */
    public record Wanted(String key, Mode mode) implements Event {}

    /**
     * The owner does not hold the lock, and no longer waits for it.
     *
     * @param explanation for people; it has no part in {@code equals}
     */
    public record NotGranted(String key, Reason reason, String explanation) implements Event {
        /** Without an explanation. */
        public NotGranted(final String key, final Reason reason) {
            this(key, reason, "");
        }

        @Override
        public boolean equals(final Object other) {
            return other instanceof NotGranted that && key.equals(that.key) && reason == that.reason;
        }

        @Override
        public int hashCode() {
            return Objects.hash(key, reason);
        }
    }

    /** Why a lock was not granted. */
    public enum Reason {
        /** Others held the lock, or waited for it, for as long as the owner would wait. */
        BUSY,
        /**
         * The table could not grant the lock in time: there was no quorum, the takeover delay was not over, or it has
         * stopped. The explanation says which.
         */
        NOT_SERVING,
        /** The table has reached its maximum size, the budget is used up, or too many calls are pending. */
        FULL
    }

    static void check(final String key, final Duration patience) {
        if (Objects.requireNonNull(key, "the key of a lock").isEmpty() || key.length() > KEY_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "the key of a lock has " + key.length() + " characters, must have 1 to " + KEY_LENGTH_MAX);
        }
        if (key.codePoints().anyMatch(point -> point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE)) {
            throw new IllegalArgumentException("the key of a lock has half of a surrogate pair, which cannot be sent");
        }
        if (patience != null && patience.isNegative()) {
            throw new IllegalArgumentException("the timeout is " + patience + ", must not be negative");
        }
    }

    /**
     * The table of a node.
     *
     * @param name of the table, the same on all nodes
     */
    public static Behavior<Command> create(final TotemicNode node, final String name) {
        return LockEngine.of(node).table(node, resolve(node, name), Optional.empty());
    }

    /**
     * The table of a node, with another takeover delay. A shorter delay than the default is suitable if every use of a
     * lock carries its token.
     */
    public static Behavior<Command> create(final TotemicNode node, final String name, final Duration takeoverDelay) {
        return LockEngine.of(node).table(node, resolve(node, name), Optional.of(takeoverDelay));
    }

    /** The keys in messages get no prefix, so in the default table they would name other locks than elsewhere. */
    private static String resolve(final TotemicNode node, final String name) {
        if (!LockEngine.prefixOfKeys(node, name).isEmpty()) {
            throw new IllegalArgumentException("a node with a prefix cannot run the table " + name
                    + " as an actor: use Locks.open, or give the table a name of your own");
        }
        return LockEngine.resolve(node, name);
    }
}
