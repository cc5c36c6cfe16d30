/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Connects a {@link QuorumLease} with the lease protocol. It passes the times of tokens to the protocol without a
 * message, and holds the {@link LeaseValue} that the protocol has published last. It decides nothing. Written by the
 * ring loop, read by any thread.
 */
@InternalApi
public final class LeaseTerm {

    /** A time before all others. */
    public static final long PAST_NS = Long.MIN_VALUE;

    /** Sees each change of a lease, for checkers. */
    @FunctionalInterface
    public interface Observer {
        Observer NONE = (ring, fromNs, untilNs) -> {};

        /** Until the next call, the lease is held between these times of the node's clock. */
        void leased(RingId ring, long fromNs, long untilNs);
    }

    /**
     * What the members of a ring have said about nodes that they have lost.
     *
     * @param atNs when all holders on those nodes have stopped
     * @param delayNs how long a holder needs to notice a loss and stop; 0 unless the ring watches for silence
     * @param isFirst whether the ring has all nodes, and none of them has been on a primary ring before
     */
    public record Takeover(long atNs, long delayNs, ForClients forClients, boolean isFirst) {}

    /**
     * What the members of a ring have said about the leases of clients.
     *
     * @param leaseNs how long such a lease may be; 0 if it must end with the quorum lease of its node
     * @param waitNs how much longer a lock table waits that begins anew
     */
    public record ForClients(long leaseNs, long waitNs) {

        public static final ForClients NONE = new ForClients(0, 0);
    }

    /** Receives what the token holder and the sync barrier report. */
    public interface TokenListener {

        /** The last two tokens of this ring arrived at these times. */
        void onTokens(RingId ring, long sinceNs, long lastNs);

        /** The token timeout of this node, and the shortest time that a member promises with each token. */
        void onTimeouts(long tokenNs, long promisedNs);
    }

    private final LongSupplier nowNs;
    private final boolean isFenced;
    private final Observer observer;
    private final QuorumLease lease = new QuorumLease(this);
    private TokenListener listener;
    private volatile long tokenNs;
    private volatile long promisedNs = Long.MAX_VALUE;
    private volatile LeaseValue value = LeaseValue.NONE;

    /** The last values of earlier rings, if their promises may still run. */
    private volatile List<LeaseValue> earlier = List.of();

    private volatile List<MemberStart> members = List.of();
    private volatile long absentInformedNs = PAST_NS;

    /**
     * A lease that is not held.
     *
     * @param nowNs the clock of the node; called by any thread
     */
    public LeaseTerm(final LongSupplier nowNs) {
        this(nowNs, false, Observer.NONE);
    }

    /** The same, for a cluster in which something else may fence lost nodes. */
    public LeaseTerm(final LongSupplier nowNs, final boolean isFenced, final Observer observer) {
        this.nowNs = nowNs;
        this.isFenced = isFenced;
        this.observer = observer;
    }

    /** How much of a time that another node measures has certainly not passed there: its clock may be faster. */
    public static long reliablePartNs(final long promisedNs) {
        return promisedNs - promisedNs / 10;
    }

    /** Whether something else fences lost nodes. */
    public boolean isFenced() {
        return isFenced;
    }

    /** The side that applications read. */
    public QuorumLease lease() {
        return lease;
    }

    long nowNs() {
        return nowNs.getAsLong();
    }

    /** The value that was published last. */
    public LeaseValue value() {
        return value;
    }

    List<LeaseValue> earlier() {
        return earlier;
    }

    /** Replaces the value. Only the lease protocol calls this. */
    public void publish(final LeaseValue next) {
        final RingId ended = value.basis().synchronised();
        if (ended != null && !ended.equals(next.basis().synchronised())) {
            final long nowNs = nowNs();
            earlier = Stream.concat(earlier.stream(), Stream.of(value))
                    .filter(last -> last.protectionNsAt(nowNs) > 0)
                    .toList();
        }
        value = next;
        observer.leased(
                next.basis().primary(), next.basis().notBeforeNs(), next.isInForce() ? next.untilNs() : PAST_NS);
    }

    /** The members of the installed ring. The one that has been in the cluster for longest comes first. */
    public List<MemberStart> members() {
        return members;
    }

    /** Replaces the members. Only the lease protocol calls this. */
    public void publishMembers(final List<MemberStart> oldestFirst) {
        members = List.copyOf(oldestFirst);
    }

    long absentInformedNs() {
        return absentInformedNs;
    }

    /** Sets when all excluded nodes have reported that they have no quorum. Only the lease protocol calls this. */
    public void publishAbsentInformed(final long atNs) {
        absentInformedNs = atNs;
    }

    /** Sets the lease protocol, which learns the timeouts at once. */
    public void listen(final TokenListener newListener) {
        listener = newListener;
        tellTimeouts();
    }

    /**
     * From the token holder: the last two tokens of this ring arrived at these times.
     *
     * @param ring null while there is no ring
     * @param newTokenNs the token timeout
     */
    public void rotated(final RingId ring, final long sinceNs, final long lastNs, final long newTokenNs) {
        if (newTokenNs != tokenNs) {
            tokenNs = newTokenNs;
            tellTimeouts();
        }
        if (ring != null && listener != null) {
            listener.onTokens(ring, sinceNs, lastNs);
        }
    }

    /** From the sync barrier: this is the shortest time that a member promises with each token. */
    public void limit(final long consensusNs) {
        promisedNs = consensusNs;
        tellTimeouts();
    }

    private void tellTimeouts() {
        if (listener != null) {
            listener.onTimeouts(tokenNs, promisedNs);
        }
    }

    /** How long tokens give a lease for, with these timeouts, counted from the last token but one. */
    public static long termNs(final long tokenNs, final long promisedNs) {
        return Math.min(tokenNs, reliablePartNs(promisedNs));
    }

    /** The same with the timeouts that were reported last. */
    public long termNs() {
        return termNs(tokenNs, promisedNs);
    }

    /** After a pause of this length, the ring has gone on without this node. */
    public long toleratedPauseNs() {
        final long silenceNs = value.basis().silenceNs();
        return silenceNs > 0 ? silenceNs : tokenNs;
    }
}
