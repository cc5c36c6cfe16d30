/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.NamePrefix;
import io.totemic.Totemic;
import io.totemic.TotemicNode;
import io.totemic.async.Activities;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.replicated.Role;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;

/**
 * Makes one node the leader, for code that is no actor. Open it under the same name on each node that may lead:
 *
 * <pre>
 * LeaderElection.open(totemic, "billing").run(term -&gt; {
 *     while (term.isHeld()) {
 *         database.bill(term.token());
 *         Thread.sleep(1000);
 *     }
 * });
 * </pre>
 *
 * <p>The leader holds a lock, with the guarantees of {@link LockTable}. It remains the leader until it resigns, ends or
 * is outside the ring with quorum; then the node follows that has waited longest. A node that has lost the leadership
 * is a candidate again.
 *
 * <p>Safe from any thread.
 */
public final class LeaderElection implements Election, AutoCloseable {

    /**
     * Notified when this node begins and ceases to lead. The two methods are called in turns, one at a time,
     * on a thread that may block. While one runs, the next waits: long work must check {@link #token}. A leader that
     * resigns, closes or leaves is replaced when {@code onDeposed} has returned. What they throw is only logged.
     */
    public interface Listener {

        /**
         * This node leads.
         *
         * @param token greater than those of all earlier terms, also of this node
         */
        default void onElected(final Place token) {}

        /** Another node may lead soon: stop what only the leader may do. */
        default void onDeposed() {}
    }

    private final TotemicNode totemic;
    private final Locks locks;
    private final Candidate candidate;

    private LeaderElection(final TotemicNode totemic, final String name, final Listener listener) {
        this.totemic = totemic;
        final String table = Candidate.tableOf(totemic.services().resolve(Candidate.ELECTIONS::groupOf, name));
        final LockEngine.Table opened = LockEngine.of(totemic).open(totemic, table);
        locks = new Locks(table, opened, NamePrefix.NONE, true);
        candidate = new Candidate("election " + name, LockEngine.hostOf(totemic, opened), listener);
        candidate.stand();
        totemic.services().activities().add(Activities.Kind.OFFICE, this::isOver, this::closeAsync);
    }

    private boolean isOver() {
        return isClosed() && !candidate.holdsLock();
    }

    /** Makes this node a candidate until it is closed. Open an election once on each node. */
    public static LeaderElection open(final Totemic totemic, final String name) {
        return open(totemic, name, Candidate.UNHEARD);
    }

    /** The same, with a listener. */
    public static LeaderElection open(final Totemic totemic, final String name, final Listener listener) {
        return open((TotemicNode) totemic, name, listener);
    }

    /** Makes any node a candidate, such as one of the test kit. */
    public static LeaderElection open(final TotemicNode totemic, final String name) {
        return open(totemic, name, Candidate.UNHEARD);
    }

    /** The same, with a listener. */
    public static LeaderElection open(final TotemicNode totemic, final String name, final Listener listener) {
        return new LeaderElection(totemic, name, Objects.requireNonNull(listener, "listener"));
    }

    @Override
    public void run(final Work work) {
        candidate.run(work);
    }

    /** Whether this node certainly leads at this moment; see {@link #token}. */
    @Override
    public boolean isLeader() {
        return token().isPresent();
    }

    /**
     * The fencing token, if this node certainly leads at this moment. Sends nothing. It is also empty while the quorum
     * lease of the node is not held, as after a pause of the process. The term is over then, and the listener is told.
     */
    @Override
    public Optional<Place> token() {
        return candidate.token();
    }

    /**
     * The node that leads or is about to, as far as this one knows; if a client leads, the node that acts for it. Empty
     * without quorum. Not for exclusion.
     */
    public CompletionStage<Optional<NodeId>> leader() {
        return locks.state(Candidate.KEY)
                .thenApply(state -> state.holders().stream().findFirst().filter(node -> state.role() == Role.SERVING));
    }

    /** The name of that node in the nodelist, or else its address. */
    public CompletionStage<Optional<String>> leaderName() {
        return leader().thenCompose(leader -> leader.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : totemic.services()
                        .configured()
                        .thenApply(nodes -> nodes.stream()
                                .filter(node -> node.nodeId().equals(leader.get()))
                                .map(node -> node.name().isEmpty() ? node.address() : node.name())
                                .findFirst()));
    }

    /**
     * The name, the token and the published value of the leader, which may be a client. Completes with nothing if
     * nobody leads, and fails with {@code NotDoneException} if this node does not know.
     */
    public CompletionStage<Optional<Leader>> describeLeader() {
        return locks.leader();
    }

    @Override
    public void publish(final String value) {
        candidate.publish(value);
    }

    /** Whether this was closed. */
    @Override
    public boolean isClosed() {
        return locks.isClosed();
    }

    /** Asks this node to let the next candidate lead, and to wait behind all others. No effect unless it leads. */
    @Override
    public void resign() {
        candidate.resign();
    }

    /** Begins {@link #closeAsync}, and does not wait. */
    @Override
    public void close() {
        candidate.forgetAnswer();
        locks.close();
    }

    /** This node neither leads nor is a candidate from now on. Completes when another one may lead. */
    public CompletionStage<Done> closeAsync() {
        close();
        return locks.closeAsync();
    }
}
