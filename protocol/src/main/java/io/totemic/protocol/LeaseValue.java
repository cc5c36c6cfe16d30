/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;
import java.util.Optional;

/**
 * The quorum lease of a node at one moment. The lease protocol publishes a new value for each change, so a reader never
 * sees half of a change. Times are those of the node's clock.
 *
 * @param basis what the lease rests on; changes only with rings and votes
 * @param isInForce whether the lease is held while its time lasts
 * @param untilNs when the lease ends unless it is renewed
 */
@InternalApi
public record LeaseValue(Basis basis, boolean isInForce, long untilNs) {

    /** The value of a node that has no ring yet. */
    public static final LeaseValue NONE = new LeaseValue(
            new Basis(null, null, null, LeaseTerm.PAST_NS, Optional.empty(), PrimaryRule.QUORATE, 0),
            false,
            LeaseTerm.PAST_NS);

    /**
     * The rings of a lease. Each is null until there is one.
     *
     * @param installed the latest ring of the node
     * @param synchronised the latest ring to which all members have contributed
     * @param primary the latest primary ring
     * @param notBeforeNs when the leases of earlier rings have ended
     * @param takeover empty until there is a primary ring
     * @param rule which rings are primary
     * @param silenceNs the silence after which the ring excludes a node; 0 if it does not watch for silence
     */
    public record Basis(
            RingId installed,
            RingId synchronised,
            RingId primary,
            long notBeforeNs,
            Optional<LeaseTerm.Takeover> takeover,
            PrimaryRule rule,
            long silenceNs) {}

    /** Whether the lease is held at this time. */
    public boolean isHeldAt(final long nowNs) {
        return isInForce && nowNs < untilNs && nowNs >= basis.notBeforeNs;
    }

    /** Whether this is the latest ring of the node, and has been primary. */
    boolean isPromisedOn(final RingId ring) {
        return ring.equals(basis.primary) && ring.equals(basis.installed);
    }

    /** For how long no other part can be primary without this node, even if its ring has ended; in ns. */
    public long protectionNsAt(final long nowNs) {
        return nowNs < basis.notBeforeNs || nowNs >= untilNs ? 0 : untilNs - nowNs;
    }
}
