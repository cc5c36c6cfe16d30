/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.NewJob;
import io.totemic.replicated.Place;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;

/** Gives the jobs and claims of a queue the ids and tokens that they have in a new life. */
public final class NewNumbers {
    private static final int HEXADECIMAL = 16;

    private NewNumbers() {}

    /** {@code places} gives the new place for an old one. */
    public static QueueState of(final QueueState state, final UnaryOperator<Place> places) {
        JobTable jobs = state.jobs();
        for (final StoredJob job : state.jobs().byId().values()) {
            final StoredJob next = renumbered(job, places);
            if (!next.equals(job)) {
                jobs = jobs.without(job).with(next);
            }
        }
        ConsumerTable consumers = state.consumers();
        for (final StoredConsumer consumer : state.consumers().byId().values()) {
            final TreeMap<String, Place> claims = new TreeMap<>();
            for (final Map.Entry<String, Place> claim : consumer.claims().entrySet()) {
                claims.put(idOf(claim.getKey(), places), places.apply(claim.getValue()));
            }
            consumers = consumers.with(new StoredConsumer(
                    consumer.id(),
                    consumer.slots(),
                    consumer.isLeaving(),
                    consumer.terms(),
                    consumer.servedAt(),
                    TreePMap.from(claims),
                    consumer.conduct()));
        }
        return state.with(jobs, consumers);
    }

    private static StoredJob renumbered(final StoredJob job, final UnaryOperator<Place> places) {
        final StoredJob.Holder holder = job.holder();
        final String follower = job.trail().follower();
        return new StoredJob(
                idOf(job.id(), places),
                job.value(),
                job.phase(),
                job.rank(),
                job.dueMs(),
                job.attempts(),
                job.error(),
                job.repetition(),
                holder == null
                        ? null
                        : new StoredJob.Holder(holder.consumer(), places.apply(holder.token()), holder.readyRank()),
                // No handler knows a token by its new number, and the old one may be given again.
                job.trail().withLastToken(null).withFollower(follower == null ? null : idOf(follower, places)),
                job.detail());
    }

    /** An id that the queue has chosen is the place of the job. Any other id stays as it is. */
    private static String idOf(final String id, final UnaryOperator<Place> places) {
        if (!id.startsWith(NewJob.OWN) || id.startsWith(NewJob.FAILED)) {
            return id;
        }
        final int slash = id.indexOf('/');
        return NewJob.OWN
                + places.apply(new Place(
                        Long.parseUnsignedLong(id.substring(NewJob.OWN.length(), slash), HEXADECIMAL),
                        Long.parseUnsignedLong(id.substring(slash + 1))));
    }
}
