/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.RingId;

/** What {@link Lease} asks for. */
public sealed interface LeaseEffect {

    /** Store the length of the longest promise, then call {@link Lease#onStored}. */
    record Store(long promiseNs) implements LeaseEffect {}

    /** Store the longest lease of a client, then call {@link Lease#onClientLeaseStored}. */
    record StoreClientLease(long leaseNs) implements LeaseEffect {}

    /** The changed timers may be promised now, so the other members can be told of them. */
    record AnnounceTimers() implements LeaseEffect {}

    /** Pass this contribution to the sync barrier. */
    record Contribute(RingId ringId, byte[] contribution) implements LeaseEffect {}

    /** Leave this ring, so that the quorum decision is pending: the lease has run out, or else needs another term. */
    record Regroup(RingId ringId, boolean hasRunOut) implements LeaseEffect {}
}
