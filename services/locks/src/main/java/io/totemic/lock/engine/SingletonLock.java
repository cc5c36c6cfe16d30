/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.LockTable;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * The lock of a {@code ClusterSingleton}, a state machine with a group of its own. It gives the guarantees of a {@link
 * LockTable} for one exclusive lock, but does not exclude the holders of any table. A singleton takes this lock because
 * the singletons of 0.6 do.
 */
@InternalApi
public final class SingletonLock {

    private SingletonLock() {}

    /** The messages of the lock on each node. */
    public sealed interface Command permits Acquire, Release, Subscribe, Internal {}

    /** The messages that the actor receives from its own parts and from its node. */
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
     * @param token greater than those of all earlier grants, also after {@link Suspended}: a fence then refuses
     *     whatever is left of the work from before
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

    /** The lock of the singleton of this name on this node. Without a delay, it uses the takeover delay of the node. */
    public static Behavior<Command> create(final TotemicNode node, final String name, final Optional<Duration> delay) {
        final String group = LockType.SINGLETONS.groupOf(node.services().resolve(LockType.SINGLETONS::groupOf, name));
        return LockActor.create(
                node,
                LockType.SINGLES.nameOf(group),
                delay.map(RingWatch::checked).orElse(null));
    }

    /** Stops the lock of this node, but not before this actor has stopped. */
    public static Command stopAfter(final Optional<ActorRef<?>> user) {
        return new LockSignal.StopAfter(user);
    }
}
