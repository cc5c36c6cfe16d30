/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.lock.core.Absentees;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.quorum.VoteQuorum;
import io.totemic.replicated.Place;
import io.totemic.replicated.ReplicatedStateMachine.View;
import io.totemic.replicated.Role;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Determines whether what a node knows of its locks is in force, whether their holders may continue while it is not,
 * and whether all earlier holders have noticed their loss.
 *
 * <p>What the replica reports counts only while votequorum says that the ring of that report is the current one and
 * quorate: votequorum is the first to learn that a ring has ended.
 *
 * <p>Part of the actor of a lock, which passes each signal back to {@link #on}.
 *
 * @param <M> messages of that actor
 */
final class RingWatch<M> {

    private static final Duration LOOK_FOR_ENDED_INTERVAL = Duration.ofMillis(20);
    private static final Duration LOOK_FOR_LEASE_INTERVAL = Duration.ofMillis(10);

    /** The longest lease of a client, and a second in which the client can stop its work. */
    private static final Duration CLIENT_TAKEOVER = ProxyLock.LEASE_MAX.plusSeconds(1);

    /** What the locks of a node are worth. */
    enum Standing {
        /** The last view of the replica is in force. */
        IN_FORCE,
        /** The replicas are agreeing, and no other node can be granted a lock meanwhile: holders continue. */
        AGREEING,
        /** Other nodes may be granted the locks. */
        SUSPENDED
    }

    /** What the watch needs to be passed. */
    sealed interface Signal {}

    record VerdictReceived(VoteQuorum.VerdictChanged verdict) implements Signal {}

    record LeaseBegun() implements Signal {}

    record PastWaited() implements Signal {}

    record Waited(NodeId node) implements Signal {}

    record LookForEnded() implements Signal {}

    record LeaseOver() implements Signal {}

    record TakeoverDue() implements Signal {}

    private final TotemicNode node;
    private final TimerScheduler<M> timers;
    private final Function<Signal, M> wrap;
    private final Duration givenDelay;
    private final boolean expectsClients;
    private final Absentees absentees = new Absentees();
    private Role role;
    private RingId viewRing;
    private boolean hasServed;
    private VoteQuorum.VerdictChanged verdict;
    private long life;
    private QuorumLease lease;
    private boolean isPrimary;
    private boolean hasSeenOthers;
    private Standing standing = Standing.SUSPENDED;
    private boolean hasLease;
    private boolean isUncontested;
    private boolean isRingQuorate;
    private boolean hadPromises;
    private NodeSet lostSinceVerdict = NodeSet.EMPTY;

    /** Also holds on a later ring whose members cannot say it. */
    private long takeoverNs;

    private Place clientLostAt = Place.NONE;

    /** Until when a client may have a lease on a lock that it has lost. */
    private long clientLeasesEndNs;

    /** The last start of the table that was seen settled, and when. */
    private Place startedAt = Place.NONE;

    private long startSettledNs;

    /** With this takeover delay; null for that of the node, which a reload may change. */
    RingWatch(
            final TotemicNode node,
            final Duration givenDelay,
            final boolean expectsClients,
            final TimerScheduler<M> timers,
            final Function<Signal, M> wrap) {
        this.node = node;
        this.givenDelay = givenDelay;
        this.expectsClients = expectsClients;
        this.timers = timers;
        this.wrap = wrap;
    }

    /** The replica has this view. */
    void onView(final View<?> view) {
        if (view.isServing()) {
            if (life != view.place().life() && hasServed) {
                // The queues have begun anew, under holders that may have been warned only now.
                absentees.onRing(verdict == null ? NodeSet.EMPTY : verdict.members(), false);
                awaitPast();
            }
            if (!hasServed && verdict != null && givenDelay == null) {
                // A replica that has ended since this one was opened may have been the only one that knew of its
                // clients.
                onReplicaAside();
            }
            life = view.place().life();
            hasServed = true;
        }
        role = view.role();
        viewRing = view.ring();
        stand();
    }

    /** The replica of this node stands aside or is blocked, so the others may go on without it. */
    void onOwnReplicaAside() {
        isUncontested = false;
    }

    /** The replica of another node stands aside. Its holders were warned only now, although the ring is the same. */
    void onReplicaAside() {
        absentees.onReplicaAside();
        awaitPast();
    }

    /** A client has lost a lock at this place. It does not end with its node, so a last will says nothing about it. */
    void onClientLost(final Place at) {
        if (!at.equals(clientLostAt)) {
            clientLeasesEndNs = at.equals(Place.NONE) ? 0 : lease().nowNs() + CLIENT_TAKEOVER.toNanos();
        }
        clientLostAt = at;
    }

    void on(final Signal signal) {
        if (signal instanceof VerdictReceived received) {
            final boolean isOtherRing = verdict == null || !Objects.equals(verdict.ringId(), received.verdict.ringId());
            verdict = received.verdict;
            isPrimary = lease().primaryRule().isPrimary(verdict.members(), verdict.verdict());
            hasSeenOthers |= verdict.members().size() > 1;
            if (isOtherRing) {
                onRing();
            }
            onVerdict();
        } else if (signal instanceof LeaseOver) {
            continueFor(lease().remaining());
        } else if (signal instanceof PastWaited) {
            absentees.onPastWaited();
        } else if (signal instanceof Waited waited) {
            absentees.onWaited(waited.node);
        }
        // Any timer may be the first thing that happens after a pause in which the lease has ended.
        stand();
    }

    Standing standing() {
        return standing;
    }

    /** Whether the locks are not in force, but nothing is known against that. */
    boolean isStarting() {
        return standing != Standing.IN_FORCE
                && (verdict == null
                        || verdict.ringId() == null
                        || viewRing == null
                        || (isPrimary && role != Role.SUSPENDED));
    }

    /**
     * Whether the locks are starting, and wait for a lease for no longer than the node's takeover delay. After a start
     * with shorter timeouts, an absent node may have a lease for minutes.
     */
    boolean isInForceSoon() {
        return isStarting() && lease().untilStart().compareTo(delayOfNode()) <= 0;
    }

    /** Whether the votes of the current ring have been counted, and do not suffice for locks. */
    boolean lacksQuorum() {
        return verdict != null && verdict.verdict().state() != QuorumVerdict.State.PENDING && !isPrimary;
    }

    /** How long a table that is starting on this ring may still have to wait for earlier holders, at most. */
    Duration longestStart() {
        final long promisedNs = Math.max(
                takeoverNs - lease().nowNs(),
                takeover().map(LeaseTerm.Takeover::delayNs).orElse(0L));
        return lease().untilStart()
                .plus(Collections.max(List.of(delay(), Duration.ofNanos(promisedNs))))
                .plusNanos(lease().forClients().waitNs());
    }

    /** How soon holders must be warned of a blocked replica. The next holder may have shorter timers than this node. */
    Duration warningDeadline() {
        return Collections.min(List.of(NodeServices.of(node).replicaDeadline(), lease().tokenTerm()));
    }

    /** Why the lease of the current ring has not begun; empty if it has. */
    Optional<String> delayOfLease() {
        return Optional.of(isSameRing() ? lease().untilStart() : Duration.ZERO)
                .filter(rest -> !rest.isZero())
                .map(rest -> "an absent node may have a quorum lease for another " + rest.toMillis() + " ms");
    }

    /** Whether the replica speaks of the current ring, which is quorate. */
    boolean isSameRing() {
        return viewRing != null
                && verdict != null
                && isPrimary
                && verdict.ringId().equals(viewRing);
    }

    /**
     * Whether the last view is in force, and no other node can still regard itself as a holder. If it is not known yet
     * whether a node has ended, a signal follows soon.
     */
    boolean isSettled() {
        if (standing != Standing.IN_FORCE) {
            return false;
        }
        takeover().ifPresent(known -> takeoverNs = known.atNs());
        final long untilTakeoverNs = Math.max(takeoverNs, clientLeasesEndNs) - lease().nowNs();
        if (untilTakeoverNs > 0) {
            timers.startSingleTimer(
                    TakeoverDue.class, wrap.apply(new TakeoverDue()), Duration.ofNanos(untilTakeoverNs));
            return false;
        }
        final boolean isSettled = absentees.isSettled(node::hasEnded);
        if (isSettled) {
            timers.cancel(LookForEnded.class);
        } else if (!timers.isTimerActive(LookForEnded.class)) {
            // The report that a node has ended may arrive after the ring without that node.
            timers.startTimerWithFixedDelay(
                    LookForEnded.class, wrap.apply(new LookForEnded()), LOOK_FOR_ENDED_INTERVAL);
        }
        return isSettled;
    }

    /**
     * Whether the leases are over that nodes may have given to clients before the table began anew at this place. Ask
     * only once {@link #isSettled} holds, because those nodes may have given them until then.
     */
    boolean hasOutwaitedClients(final Place start) {
        if (!start.equals(startedAt)) {
            startedAt = start;
            startSettledNs = lease().nowNs();
        }
        final long restNs = startSettledNs + lease().forClients().waitNs() - lease().nowNs();
        if (restNs > 0) {
            timers.startSingleTimer(TakeoverDue.class, wrap.apply(new TakeoverDue()), Duration.ofNanos(restNs));
        }
        return restNs <= 0;
    }

    private void stand() {
        final boolean isSameRing = isSameRing();
        final boolean isLeased = isSameRing && lease().isHeldOn(viewRing);
        if (isSameRing && !isLeased) {
            timers.startSingleTimer(
                    LeaseBegun.class,
                    wrap.apply(new LeaseBegun()),
                    lease().untilStart().plus(LOOK_FOR_LEASE_INTERVAL));
        }
        if (isLeased && role == Role.SERVING) {
            hasLease = false;
            isUncontested = true;
            standing = Standing.IN_FORCE;
        } else {
            isUncontested &= isSameRing ? role == Role.CATCHING_UP || role == Role.SERVING : hasLease;
            standing = isUncontested ? Standing.AGREEING : Standing.SUSPENDED;
            timers.cancel(LookForEnded.class);
        }
    }

    /**
     * A holder continues while the ring changes if no other node can be quorate without this one: neither before the
     * lease has expired, nor on the next ring before this node has told the others what it knows.
     */
    private void onVerdict() {
        timers.cancel(LeaseOver.class);
        if (verdict.verdict().state() != QuorumVerdict.State.PENDING) {
            isRingQuorate = isPrimary;
            hasLease &= isRingQuorate;
            if (hadPromises && takeover().isPresent()) {
                // The members have said how long to wait.
                lostSinceVerdict.forEach(absentees::onWaited);
            }
            lostSinceVerdict = NodeSet.EMPTY;
            hadPromises = takeover().isPresent();
            takeover().ifPresent(known -> takeoverNs = known.atNs());
        } else {
            continueFor(verdict.lease());
        }
    }

    private void continueFor(final Duration rest) {
        hasLease = !rest.isZero();
        if (hasLease) {
            timers.startSingleTimer(LeaseOver.class, wrap.apply(new LeaseOver()), rest);
        }
    }

    /** Any previous holder had lost the lock when this ring was formed, so the delay is counted from then. */
    private void onRing() {
        // A ring that ended before its quorum was decided changes nothing as long as no other node can have quorum.
        final boolean isContinued = isRingQuorate || hasLease;
        final NodeSet gone = absentees.onRing(verdict.members(), isContinued);
        if (!isContinued) {
            awaitPast();
        } else {

            lostSinceVerdict = lostSinceVerdict.plus(gone);
            for (final NodeId each : gone) {
                timers.startSingleTimer(each, wrap.apply(new Waited(each)), delay());
            }
        }
        isRingQuorate = false;
    }

    private void awaitPast() {
        if (!hasSeenOthers
                && NodeServices.of(node).primaryRule().votes().keySet().equals(Set.of(node.self()))) {
            // The only node of a cluster has nobody to wait for, except the clients that it had before a restart.
            absentees.onPastWaited();
            if (expectsClients) {
                clientLeasesEndNs = lease().nowNs() + ProxyLock.LEASE_MAX.toNanos();
            }
        } else {
            hasSeenOthers = true;
            timers.startSingleTimer(
                    PastWaited.class,
                    wrap.apply(new PastWaited()),
                    takeover()
                            .map(known -> Duration.ofNanos(known.delayNs()))
                            .filter(known -> !known.isZero())
                            .orElseGet(this::delay));
        }
    }

    // Views and verdicts come from a node that has started, so its futures are complete.

    private Duration delay() {
        return givenDelay == null ? delayOfNode() : givenDelay;
    }

    private Duration delayOfNode() {
        return node.takeoverDelay().toCompletableFuture().getNow(null);
    }

    /**
     * Empty if the delay is counted from the ring, because the application has given it or a member promises nothing.
     */
    private Optional<LeaseTerm.Takeover> takeover() {
        return givenDelay == null && isPrimary ? lease().takeover() : Optional.empty();
    }

    QuorumLease lease() {
        if (lease == null) {
            lease = node.quorum().lease().toCompletableFuture().getNow(null);
        }
        return lease;
    }

    /** Returns a takeover delay that an application has given, or throws if it is negative. */
    static Duration checked(final Duration delay) {
        if (delay.isNegative()) {
            throw new IllegalArgumentException("the takeover delay is " + delay + ", must not be negative");
        }
        return delay;
    }
}
