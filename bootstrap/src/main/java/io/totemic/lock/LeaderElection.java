/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.Totemic;
import io.totemic.protocol.QuorumLease;
import io.totemic.replicated.Place;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Makes one node the leader, for code that is no actor. Open it under the same name on each node that may lead:
 *
 * <pre>
 * LeaderElection election = LeaderElection.open(totemic, "billing");
 * election.token().ifPresent(token -&gt; database.bill(token));
 * </pre>
 *
 * <p>The leader holds a lock, with the guarantees of {@link LockTable}. It remains the leader until it resigns, ends or
 * is outside the ring with quorum; then the node follows that has waited longest. A node that has lost the leadership
 * is a candidate again.
 *
 * <p>Safe from any thread.
 */
public final class LeaderElection {

    /** Prefix of the names of the lock tables of elections. */
    private static final String TABLE_PREFIX = "totemic.leader/";

    /**
     * Notified when this node begins and ceases to lead. The two methods are called in turns, by an actor, so they must
     * not block. What they throw is logged and changes nothing.
     */
    public interface Listener {

        /**
         * This node leads.
         *
         * @param token greater than those of all earlier leaders; may be the same again if nobody has led in between
         */
        default void onElected(final Place token) {}

        /** Another node may lead soon: stop what only the leader may do. */
        default void onDeposed() {}
    }

    private final AtomicReference<Place> granted = new AtomicReference<>();
    private final CompletableFuture<QuorumLease> lease;
    private final ActorRef<CandidateActor.Command> candidate;

    private LeaderElection(final Totemic totemic, final String name, final Listener listener) {
        lease = totemic.quorum().lease().toCompletableFuture();
        candidate = totemic.spawn(
                CandidateActor.create(totemic, LockTable.open(totemic, TABLE_PREFIX + name), granted, listener),
                "totemic-candidate");
    }

    /** Makes this node a candidate for as long as it runs. Open an election once on each node. */
    public static LeaderElection open(final Totemic totemic, final String name) {
        return open(totemic, name, new Listener() {});
    }

    /** The same, with a listener. */
    public static LeaderElection open(final Totemic totemic, final String name, final Listener listener) {
        return new LeaderElection(totemic, name, Objects.requireNonNull(listener, "listener"));
    }

    /** Whether this node certainly leads at this moment; see {@link #token}. */
    public boolean isLeader() {
        return token().isPresent();
    }

    /**
     * The fencing token, if this node certainly leads at this moment. Sends nothing. It is also empty while the quorum
     * lease of the node is not held, as after a pause of the process, of which a listener learns only later.
     */
    public Optional<Place> token() {
        final boolean hasLease = lease.isDone()
                && !lease.isCompletedExceptionally()
                && lease.join().isHeld();
        return hasLease ? Optional.ofNullable(granted.get()) : Optional.empty();
    }

    /** Asks this node to let the next candidate lead, and to wait behind all others. No effect unless it leads. */
    public void resign() {
        candidate.tell(new CandidateActor.Resign());
    }
}
