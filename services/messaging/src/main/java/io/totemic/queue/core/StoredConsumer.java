/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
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
        ConsumerTerms terms,
        long servedAt,
        TreePMap<String, Place> claims,
        Conduct conduct) {

    static final Comparator<StoredConsumer> LEAST_BUSY_FIRST = Comparator.<StoredConsumer>comparingInt(
                    consumer -> consumer.claims.size())
            .thenComparingLong(StoredConsumer::servedAt)
            .thenComparing(StoredConsumer::id);

    private static final long OWN_BYTES = 256;
    private static final long ITEM_BYTES = 112;

    public RetryPolicy policy() {
        return terms.policy();
    }

    /** Its memory without that of its claims. */
    long bytes() {
        long bytes = OWN_BYTES + ITEM_BYTES * conduct.overdue().size();
        for (final Declaration each : Objects.requireNonNullElse(terms.repeats(), List.<Declaration>of())) {
            bytes += ITEM_BYTES
                    + StoredJob.bytesOf(each.id())
                    + StoredJob.bytesOf(each.schedule())
                    + each.value().length();
        }
        return bytes;
    }

    /** Whether it takes jobs, now or when one of its handlers has ended. */
    boolean isWorking() {
        return slots > 0 && !isLeaving;
    }

    boolean isSound() {
        return isWorking() && !conduct.isFailing();
    }

    StoredConsumer with(final Conduct next) {
        return new StoredConsumer(id, slots, isLeaving, terms, servedAt, claims, next);
    }

    public StoredConsumer with(final ConsumerTerms next) {
        return new StoredConsumer(id, slots, isLeaving, next, servedAt, claims, conduct);
    }

    StoredConsumer inFirstEdition() {
        return new StoredConsumer(id, slots, isLeaving, terms.basic(), servedAt, claims, Conduct.NONE);
    }

    boolean hasRoom() {
        return claims.size() < slots;
    }

    boolean has(final JobClaim claim) {
        return claim.token().equals(claims.get(claim.id()));
    }

    public StoredConsumer with(final JobClaim claim, final long sequence) {
        return new StoredConsumer(
                id, slots, isLeaving, terms, sequence, claims.plus(claim.id(), claim.token()), conduct);
    }

    /** A handler that may still run keeps its slot, until the consumer offers that again. */
    StoredConsumer without(final String job, final boolean mayStillRun) {
        return new StoredConsumer(
                id,
                mayStillRun ? Math.max(0, slots - 1) : slots,
                isLeaving,
                terms,
                servedAt,
                claims.minus(job),
                conduct);
    }
}
