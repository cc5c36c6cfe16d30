/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import io.totemic.TotemicNode;
import io.totemic.lock.core.Takeover;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import io.totemic.protocol.VerdictChanged;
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
 * Determines whether what a node knows of its locks is in force, and whether their holders may continue while it is
 * not. It also gives {@link Takeover} its inputs and its timer.
 *
 * <p>What the replica reports counts only while votequorum says that the ring of that report is the current one and
 * quorate: votequorum is the first to learn that a ring has ended.
 *
 * <p>Part of the actor of a lock, which passes each signal back to {@link #on}.
 *
 * @param <M> messages of that actor
 */
final class RingWatch<M> {

    private static final Duration LOOK_FOR_LEASE_INTERVAL = Duration.ofMillis(10);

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

    record VerdictReceived(VerdictChanged verdict) implements Signal {}

    record LeaseBegun() implements Signal {}

    record LeaseOver() implements Signal {}

    record TakeoverDue() implements Signal {}

    private final TotemicNode node;
    private final TimerScheduler<M> timers;
    private final Function<Signal, M> wrap;
    private final Duration givenDelay;
    private final Takeover takeover;
    private Role role;
    private RingId viewRing;
    private boolean hasServed;
    private VerdictChanged verdict;
    private long life;
    private QuorumLease lease;
    private boolean isPrimary;

    private Standing standing = Standing.SUSPENDED;
    private boolean hasLease;
    private boolean isUncontested;
    /** Where the table has begun anew, for as long as it may have forgotten clients. */
    private Place start = Place.NONE;

    /** With this takeover delay; null for that of the node, which a reload may change. */
    RingWatch(
            final TotemicNode node,
            final Duration givenDelay,
            final boolean expectsClients,
            final TimerScheduler<M> timers,
            final Function<Signal, M> wrap) {
        this.node = node;
        this.givenDelay = givenDelay;
        takeover = new Takeover(ProxyLock.LEASE_MAX.toNanos(), expectsClients);
        this.timers = timers;
        this.wrap = wrap;
    }

    /** The replica has this view. */
    void onView(final View<?> view) {
        if (view.isServing()) {
            if (life != view.place().life() && hasServed) {
                // The queues have begun anew, under holders that may have been warned only now.
                takeover.onPastUnknown(delays(), lease().nowNs());
            }
            if (!hasServed && verdict != null && givenDelay == null) {
                // A replica that has ended since this one was opened may have been alone in knowing its clients.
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
        takeover.onReplicaAside(delays(), lease().nowNs());
    }

    /**
     * What a table that is in force says about clients.
     *
     * @param lostAt where a client has last lost a lock
     * @param newStart where the table has begun anew, if it may have forgotten clients; otherwise {@link Place#NONE}
     */
    void onClients(final Place lostAt, final Place newStart) {
        takeover.onClientLost(lostAt, lease().nowNs());
        start = newStart;
        advanceTakeover();
    }

    /** Whether the view is in force on the first primary ring of its cluster, and no delay was given. */
    boolean isOnFirstRing() {
        return standing == Standing.IN_FORCE
                && promised().filter(LeaseTerm.Takeover::isFirst).isPresent();
    }

    /** See {@link Takeover#onNoPast}. */
    void onNoPast(final Place firstStart) {
        takeover.onNoPast(firstStart, lease().nowNs());
        advanceTakeover();
    }

    void on(final Signal signal) {
        if (signal instanceof VerdictReceived received) {
            final boolean isOtherRing = verdict == null || !Objects.equals(verdict.ringId(), received.verdict.ringId());
            verdict = received.verdict;
            isPrimary = lease().primaryRule().isPrimary(verdict.members(), verdict.verdict());

            if (isOtherRing) {
                takeover.onRing(verdict.members(), hasLease, delays(), lease().nowNs());
            }
            onVerdict();
        } else if (signal instanceof LeaseOver) {
            continueFor(lease().remaining());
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
                takeover.untilLeasesEndNs(lease().nowNs()),
                promised().map(LeaseTerm.Takeover::delayNs).orElse(0L));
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

    /** Whether the last view is in force, and nobody else can still regard itself as a holder. */
    boolean isSettled() {
        return takeover.state() == Takeover.State.SETTLED;
    }

    /** Whether the last view is in force, and no other node can still give leases to clients. */
    boolean areNodesOutwaited() {
        return takeover.areNodesOutwaited();
    }

    private void advanceTakeover() {
        if (standing != Standing.IN_FORCE) {
            takeover.onNotInForce();
            return;
        }
        promised().ifPresent(known -> takeover.onLeasesEnd(known.atNs()));
        takeover.advance(start, lease().forClients().waitNs(), node::hasEnded, lease().nowNs())
                .ifPresent(restNs -> timers.startSingleTimer(
                        TakeoverDue.class, wrap.apply(new TakeoverDue()), Duration.ofNanos(restNs)));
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
        }
        advanceTakeover();
    }

    /**
     * A holder continues while the ring changes if no other node can be quorate without this one: neither before the
     * lease has expired, nor on the next ring before this node has told the others what it knows.
     */
    private void onVerdict() {
        timers.cancel(LeaseOver.class);
        if (verdict.verdict().state() != QuorumVerdict.State.PENDING) {
            hasLease &= isPrimary;
            takeover.onCounted(
                    isPrimary,
                    promised().stream().mapToLong(LeaseTerm.Takeover::atNs).findAny());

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

    private Takeover.Delays delays() {
        final long delayNs = delay().toNanos();
        return new Takeover.Delays(
                delayNs,
                promised()
                        .map(LeaseTerm.Takeover::delayNs)
                        .filter(knownNs -> knownNs > 0)
                        .orElse(delayNs),
                (verdict == null || verdict.members().size() <= 1)
                        && NodeServices.of(node).primaryRule().votes().keySet().equals(Set.of(node.self())));
    }

    // Views and verdicts come from a node that has started, so its futures are complete.

    private Duration delay() {
        return givenDelay == null ? delayOfNode() : givenDelay;
    }

    private Duration delayOfNode() {
        return node.membershipTimeout().toCompletableFuture().getNow(null);
    }

    /** Empty without a primary ring, and if the application has given a delay, which is counted from the ring. */
    private Optional<LeaseTerm.Takeover> promised() {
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
