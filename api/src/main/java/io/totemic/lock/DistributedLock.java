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
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * A lock of the cluster, which one of the actors that request it holds, on whatever node. Spawn one under the same name
 * on each node that has such actors; they send their requests to the one on their node.
 *
 * <p>New code should use {@link LockTable}. A lock of a table and a lock of this class do not exclude each other, even
 * under the same name, so change all nodes at once.
 *
 * <p>Requests wait in one queue, in the order in which the cluster received them. The lock passes to the next request
 * when its holder releases it, when its holder or the lock on its node stops, or when its node is not among those that
 * continue with quorum.
 *
 * <p>Guarantees:
 *
 * <ul>
 *   <li><b>In the order of events</b>, nobody is granted the lock before the previous holder has lost it. Each grant
 *       has a token that is greater than those of all earlier grants, across all partitions and restarts. A resource
 *       that refuses smaller tokens than it has seen is safe whatever clocks and pauses do.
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
 * </ul>
 *
 * <p>Quorum means a primary ring here: one with a majority of the nodelist's votes. With {@code totemic { fencing:
 * external }} any quorate ring grants, also each half under {@code two_node}. Then only that fencing keeps holders
 * apart, and tokens need not grow.
 *
 * <p>A node that leaves suspends its holders, and waits until they have handled that message.
 *
 * <p>Like all actors, safe from any thread.
 */
public final class DistributedLock {

    private DistributedLock() {}

    /** The messages of the lock on each node. */
    public sealed interface Command permits Acquire, Release, Subscribe, Internal {}

    /** The messages that the actor receives from its own parts and from its node. */
    @InternalApi
    public non-sealed interface Internal extends Command {}

    /**
     * Requests the lock. The owner is notified of everything that happens to its request, until it receives
     * {@link Lost} or {@link Released}, or stops. A holder that asks again, as after its restart, is told its last
     * {@link Granted} or {@link Suspended} again.
     */
    public record Acquire(ActorRef<Event> owner) implements Command {
        public Acquire {
            Objects.requireNonNull(owner, "owner");
        }
    }

    /** Releases the lock, or withdraws the request if it still waits. The owner must not use the lock from here on. */
    public record Release(ActorRef<Event> owner) implements Command {}

    /**
     * Sends the subscriber what this node knows of the lock, and again whenever that changes, until the subscriber
     * stops.
     */
    public record Subscribe(ActorRef<State> subscriber) implements Command {}

    /**
     * What a node knows of the lock.
     *
     * @param role the lock is up to date only while this is {@link Role#SERVING}
     * @param holder the node of the actor that holds the lock, or will hold it after the takeover delay; null if
     *     nobody requests it
     * @param waiting number of requests that wait after that one
     */
    public record State(Role role, NodeId holder, int waiting) {}

    /** What an owner receives. */
    public sealed interface Event {}

    /**
     * The owner holds the lock.
     *
     * @param token greater than those of all earlier grants; unchanged after {@link Suspended} if nobody else has held
     *     the lock in between
     */
    public record Granted(Place token) implements Event {}

    /**
     * The owner must stop using the lock: its node has lost the ring or quorum, so others may be granted the lock.
     * {@link Granted} or {@link Lost} follows. A ring change because nodes join, leave or crash suspends nobody.
     */
    public record Suspended() implements Event {}

    /** The lock has passed to others, or its node has ended. The owner no longer waits for it. */
    public record Lost() implements Event {}

    /** The owner has released the lock, and the cluster has taken note of it. */
    public record Released() implements Event {}

    /**
     * The lock of a node, with the takeover delay that follows from the node's settings.
     *
     * @deprecated use {@link LockTable}, or {@link Locks} in code without an actor
     */
    @Deprecated
    public static Behavior<Command> create(final TotemicNode node, final String name) {
        return LockEngine.of(node).single(node, name, Optional.empty());
    }

    /**
     * The lock of a node, with another takeover delay. A shorter delay than the default is suitable if every use of
     * the lock carries its token.
     *
     * @deprecated use {@link LockTable#create(TotemicNode, String, Duration)}
     */
    @Deprecated
    public static Behavior<Command> create(final TotemicNode node, final String name, final Duration handOverDelay) {
        return LockEngine.of(node).single(node, name, Optional.of(handOverDelay));
    }
}
