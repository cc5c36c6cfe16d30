/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * For how long a node may rely on its quorum without hearing from others. The lease consists of promises: each of
 * enough other nodes has promised to continue on no ring without this one for some time. It lasts while the ring
 * changes, as long as a majority answers. A node that is cut off, or whose process stood still, loses its lease by its
 * own clock, whether it has noticed or not. As long as the rates of the clocks differ by at most a tenth, no ring
 * without this node has a lease meanwhile.
 *
 * <p>That takes more than quorum. A ring that is quorate without a majority, as with {@code two_node}, has a lease only
 * with {@code totemic { fencing: external }}. And if a member may have been restarted while an absent node still relies
 * on it, the lease begins when all that the member may have promised has ended.
 *
 * <p>The clock does not run while a host is suspended or a virtual machine is paused. Only fencing tokens protect then.
 *
 * <p>Safe from any thread. Only the node renews its lease.
 */
public final class QuorumLease {

    private final LeaseTerm term;

    QuorumLease(final LeaseTerm term) {
        this.term = term;
    }

    /**
     * Whether this node has a lease that has not expired. To be certain that an act was covered, ask again
     * after it.
     */
    public boolean isHeld() {
        // The value is read before the clock, because the reader may be paused in between.
        return term.value().isHeldAt(term.nowNs());
    }

    /** For how long the lease is held if it is not renewed; zero if it is not held. */
    public Duration remaining() {
        final LeaseValue value = term.value();
        final long nowNs = term.nowNs();
        return value.isHeldAt(nowNs) ? Duration.ofNanos(value.protectionNsAt(nowNs)) : Duration.ZERO;
    }

    /** Whether the lease is held, and this is its ring: what was granted on another ring may have passed on since. */
    @InternalApi
    public boolean isHeldOn(final RingId ring) {
        final LeaseValue value = term.value();
        return value.isHeldAt(term.nowNs()) && ring.equals(value.basis().synchronised());
    }

    /** The same, but also on a later ring, for as long as the promises last that this node had on that one. */
    @InternalApi
    public boolean lastsFrom(final RingId ring) {
        final LeaseValue value = term.value();
        final long nowNs = term.nowNs();
        return value.isHeldAt(nowNs)
                && (ring.equals(value.basis().synchronised())
                        || term.earlier().stream()
                                .anyMatch(last -> ring.equals(last.basis().synchronised()) && last.isHeldAt(nowNs)));
    }

    /** Whether this is the latest ring of this node. */
    @InternalApi
    public boolean isLatest(final RingId ring) {
        return ring.equals(term.value().basis().installed());
    }

    /** For how long the lease of the current ring still waits for those of earlier rings to end. */
    @InternalApi
    public Duration untilStart() {
        final long startNs = term.value().basis().notBeforeNs();
        final long nowNs = term.nowNs();
        return startNs <= nowNs ? Duration.ZERO : Duration.ofNanos(startNs - nowNs);
    }

    /** Whether this is the latest ring of this node, and promises keep the others from continuing without this node. */
    @InternalApi
    public boolean isPromisedOn(final RingId ring) {
        final LeaseValue value = term.value();
        // A ring that was installed while the reader was paused must be noticed.
        return value.isPromisedOn(ring)
                && value.isHeldAt(term.nowNs())
                && term.value().isPromisedOn(ring);
    }

    /** When locks of lost nodes may be granted; empty before the first primary ring. */
    @InternalApi
    public Optional<LeaseTerm.Takeover> takeover() {
        return term.value().basis().takeover();
    }

    /** Whether a node that was excluded after {@code totemic.silence} may not have reported its loss of quorum yet. */
    @InternalApi
    public boolean mayAbsentNodeReportQuorum() {
        final long informedNs = term.absentInformedNs();
        return informedNs != LeaseTerm.PAST_NS && term.nowNs() < informedNs;
    }

    /** What the last primary ring has said about the leases of clients. */
    @InternalApi
    public LeaseTerm.ForClients forClients() {
        return takeover().map(LeaseTerm.Takeover::forClients).orElse(LeaseTerm.ForClients.NONE);
    }

    /** The members of the installed ring. The one that has been in the cluster for longest comes first. */
    @InternalApi
    public List<MemberStart> members() {
        return term.members();
    }

    /** How long tokens give a lease for. That is less than the consensus timeout of every member. */
    @InternalApi
    public Duration tokenTerm() {
        return Duration.ofNanos(term.termNs());
    }

    /** Which rings have a lease. */
    @InternalApi
    public PrimaryRule primaryRule() {
        return term.value().basis().rule();
    }

    /** The clock by which the lease ends: that of its node, which is virtual in a simulation. */
    @InternalApi
    public long nowNs() {
        return term.nowNs();
    }
}
