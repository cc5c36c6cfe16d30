/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.Comparator;
import org.pcollections.TreePMap;

/**
 * A consumer as all replicas hold it.
 *
 * @param servedAt the sequence number of its last claim, by which equally busy consumers take turns
 * @param claims the token for each job that it has
 */
public record StoredConsumer(
        ConsumerId id,
        int slots,
        boolean isLeaving,
        RetryPolicy policy,
        long servedAt,
        TreePMap<String, Place> claims) {

    static final Comparator<StoredConsumer> LEAST_BUSY_FIRST = Comparator.<StoredConsumer>comparingInt(
                    consumer -> consumer.claims.size())
            .thenComparingLong(StoredConsumer::servedAt)
            .thenComparing(StoredConsumer::id);

    boolean hasRoom() {
        return claims.size() < slots;
    }

    boolean has(final JobClaim claim) {
        return claim.token().equals(claims.get(claim.id()));
    }

    public StoredConsumer with(final JobClaim claim, final long sequence) {
        return new StoredConsumer(id, slots, isLeaving, policy, sequence, claims.plus(claim.id(), claim.token()));
    }

    /** A handler that may still run keeps its slot, until the consumer offers that again. */
    StoredConsumer without(final String job, final boolean mayStillRun) {
        return new StoredConsumer(
                id, mayStillRun ? Math.max(0, slots - 1) : slots, isLeaving, policy, servedAt, claims.minus(job));
    }
}
