/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.replicated.Place;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Decides whether an earlier holder of a lock may still act. Each event begins a wait, and the state is the first wait
 * that is not over. A lock that somebody has lost is granted again only in the state {@link State#SETTLED}.
 *
 * <pre>
 * event                                              state              over
 * the locks are not in force on this node            NOT_IN_FORCE       when they are
 * a ring follows one without quorum and lease        ANY_NODE           after the delay; at once for the only node
 * a replica stands aside, or the queues begin anew   ANY_NODE           the same
 * the members say when the lost nodes' leases end    LEASES             at that time
 * a ring with quorum or a lease loses a node         LOST_NODES         after the delay, or when that node ends or
 *                                                                       returns, or when LEASES stands for this wait
 * a client loses a lock, or the only node starts     CLIENTS            after the longest lease of a client
 * the table begins anew, and has forgotten clients   FORGOTTEN_CLIENTS  their leases after all other waits
 * </pre>
 *
 * <p>The first table of its name in a new cluster has no earlier holder, and waits for nobody.
 *
 * <p>Not thread-safe. Source: {@code docs/concepts/times.md}.
 */
public final class Takeover {

    /** The report that a node has ended may arrive after the ring without that node. */
    private static final long LOOK_FOR_ENDED_NS = TimeUnit.MILLISECONDS.toNanos(20);

    /** The time in which a client can stop its work after its lease. */
    private static final long CLIENT_STOPS_NS = TimeUnit.SECONDS.toNanos(1);

    /** For whom the locks are waiting. */
    public enum State {
        NOT_IN_FORCE,
        ANY_NODE,
        LEASES,
        LOST_NODES,
        CLIENTS,
        FORGOTTEN_CLIENTS,
        SETTLED
    }

    /** What the votes of the last ring have given. */
    private enum Quorum {
        UNCOUNTED,
        PRIMARY,
        NOT_PRIMARY
    }

    /**
     * How long the waits last that begin now.
     *
     * @param isOnlyNode whether the cluster has no other node
     */
    public record Delays(long lostNodeNs, long anyNodeNs, boolean isOnlyNode) {}

    private final long clientLeaseNs;
    private final boolean expectsClients;

    private State state = State.NOT_IN_FORCE;
    private Quorum quorum = Quorum.UNCOUNTED;
    private NodeSet members = NodeSet.EMPTY;
    private boolean hasSeenOthers;

    /** Whether the members of the last ring whose votes were counted have said when leases end. */
    private boolean hadPromises;

    private NodeSet lostSinceCount = NodeSet.EMPTY;
    private Place clientLostAt = Place.NONE;

    /** The start whose forgotten clients are awaited, and since when. */
    private Place awaitedStart = Place.NONE;

    private long awaitedSinceNs;

    /** A start before which nobody has held a lock. */
    private Place firstStart = Place.NONE;

    // The ends of the waits.
    private long anyNodeNs = Long.MAX_VALUE;
    private long leasesNs = Long.MIN_VALUE;
    private final Map<NodeId, Long> lostNodesNs = new HashMap<>();
    private long clientsNs = Long.MIN_VALUE;

    /**
     * For one lock or table on one node.
     *
     * @param clientLeaseNs the longest lease of a client that the ring has not agreed on
     * @param expectsClients whether the only node of a cluster may have had clients before its start
     */
    public Takeover(final long clientLeaseNs, final boolean expectsClients) {
        this.clientLeaseNs = clientLeaseNs;
        this.expectsClients = expectsClients;
    }

    /**
     * A new ring was formed. The holders on lost nodes had lost their locks by then, so their delay begins now.
     *
     * @param hasLease whether the quorum lease has lasted, so that no other ring can have had quorum meanwhile
     */
    public void onRing(final NodeSet newMembers, final boolean hasLease, final Delays delays, final long nowNs) {
        final NodeSet lost = members.minus(newMembers);
        members = newMembers;
        hasSeenOthers |= members.size() > 1;
        if (quorum == Quorum.PRIMARY || hasLease) {
            lostNodesNs.keySet().removeIf(members::contains);
            lost.forEach(node -> lostNodesNs.put(node, nowNs + delays.lostNodeNs));
            lostSinceCount = lostSinceCount.plus(lost);
        } else {
            onPastUnknown(delays, nowNs);
        }
        quorum = Quorum.UNCOUNTED;
    }

    /** The votes are counted. {@code leasesEndNs} is empty if the ring is not primary, or a delay was given. */
    public void onCounted(final boolean isPrimary, final OptionalLong leasesEndNs) {
        Invariants.check(isPrimary || leasesEndNs.isEmpty(), "only a primary ring can say when leases end");
        quorum = isPrimary ? Quorum.PRIMARY : Quorum.NOT_PRIMARY;
        if (hadPromises && leasesEndNs.isPresent()) {
            lostSinceCount.forEach(lostNodesNs::remove);
        }
        lostSinceCount = NodeSet.EMPTY;
        hadPromises = leasesEndNs.isPresent();
        leasesEndNs.ifPresent(this::onLeasesEnd);
    }

    /** The members say when the holders on lost nodes have stopped. That also holds on a ring that cannot say it. */
    public void onLeasesEnd(final long atNs) {
        leasesNs = atNs;
    }

    /** Any node may have held a lock, because others may have had quorum, or because the queues have begun anew. */
    public void onPastUnknown(final Delays delays, final long nowNs) {
        lostNodesNs.clear();
        awaitAnyNode(delays, nowNs);
    }

    /** A replica on this ring has lost its locks, and their holders were warned only now. */
    public void onReplicaAside(final Delays delays, final long nowNs) {
        RareBranch.TAKEOVER_FROM_A_BLOCKED_REPLICA.reach();
        awaitAnyNode(delays, nowNs);
    }

    private void awaitAnyNode(final Delays delays, final long nowNs) {
        hasSeenOthers |= !delays.isOnlyNode;
        anyNodeNs = hasSeenOthers ? nowNs + delays.anyNodeNs : nowNs;
        if (!hasSeenOthers && expectsClients) {
            clientsNs = nowNs + clientLeaseNs;
        }
    }

    /** The table is still starting from this place, and no lock of its name has ever been granted. */
    public void onNoPast(final Place start, final long nowNs) {
        firstStart = start;
        anyNodeNs = nowNs;
        clientsNs = Long.MIN_VALUE;
    }

    /** A client has last lost a lock at this place. It outlives its node, so the end of that node proves nothing. */
    public void onClientLost(final Place at, final long nowNs) {
        if (!at.equals(clientLostAt)) {
            clientsNs = at.equals(Place.NONE) ? Long.MIN_VALUE : nowNs + clientLeaseNs + CLIENT_STOPS_NS;
        }
        clientLostAt = at;
    }

    /** The locks are not in force on this node. The waits go on meanwhile. */
    public void onNotInForce() {
        state = State.NOT_IN_FORCE;
    }

    /**
     * The locks are in force. Call this after each other input, and again after the time that it returns, which is
     * empty when no wait is left.
     *
     * @param start where the table has begun anew, if it may have forgotten clients; otherwise {@link Place#NONE}
     * @param forgottenLeaseNs how long the leases of those clients are
     */
    public OptionalLong advance(
            final Place start, final long forgottenLeaseNs, final Predicate<NodeId> hasEnded, final long nowNs) {
        Invariants.check(quorum == Quorum.PRIMARY, "locks are in force on a ring that is %s", quorum);
        Invariants.check(anyNodeNs != Long.MAX_VALUE, "locks are in force before the first ring");
        Invariants.check(
                lostNodesNs.keySet().stream().noneMatch(members::contains), "a member is awaited as a lost node");
        lostNodesNs.entrySet().removeIf(lost -> lost.getValue() <= nowNs || hasEnded.test(lost.getKey()));
        if (nowNs < anyNodeNs) {
            return await(State.ANY_NODE, anyNodeNs - nowNs);
        }
        if (nowNs < leasesNs) {
            return await(State.LEASES, leasesNs - nowNs);
        }
        if (!lostNodesNs.isEmpty()) {
            return await(State.LOST_NODES, Math.min(LOOK_FOR_ENDED_NS, Collections.max(lostNodesNs.values()) - nowNs));
        }
        if (nowNs < clientsNs) {
            return await(State.CLIENTS, clientsNs - nowNs);
        }
        if (!start.equals(awaitedStart)) {
            // The nodes that were awaited may have given leases until now.
            awaitedStart = start;
            awaitedSinceNs = nowNs;
        }
        final long restNs = awaitedSinceNs + forgottenLeaseNs - nowNs;
        if (!start.equals(Place.NONE) && !start.equals(firstStart) && restNs > 0) {
            return await(State.FORGOTTEN_CLIENTS, restNs);
        }
        state = State.SETTLED;
        return OptionalLong.empty();
    }

    private OptionalLong await(final State waiting, final long restNs) {
        state = waiting;
        return OptionalLong.of(restNs);
    }

    public State state() {
        return state;
    }

    /** Whether no other node can still give leases to clients. */
    public boolean areNodesOutwaited() {
        return state == State.FORGOTTEN_CLIENTS || state == State.SETTLED;
    }

    /** How long the leases of lost nodes still last; 0 if they are over. */
    public long untilLeasesEndNs(final long nowNs) {
        return nowNs < leasesNs ? leasesNs - nowNs : 0;
    }
}
