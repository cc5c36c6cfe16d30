/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.data.JobClaim;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * For how long this node has seen each claim, since a handler without a time limit may hang. The actor looks, and any
 * thread may ask.
 */
final class LongRuns {

    static final Duration LONG = Duration.ofMinutes(5);

    private volatile Map<JobClaim, Duration> ages = Map.of();

    /** Called once in each {@link QueueLog#PERIOD}. Returns the jobs whose runs have now become long. */
    List<StoredJob> look(final QueueState state) {
        final Map<JobClaim, Duration> before = ages;
        ages = state.jobs().in(Phase.CLAIMED).stream()
                .map(StoredJob::claim)
                .collect(Collectors.toMap(
                        claim -> claim,
                        claim -> before.containsKey(claim) ? before.get(claim).plus(QueueLog.PERIOD) : Duration.ZERO));
        return state.jobs().in(Phase.CLAIMED).stream()
                .filter(job -> ages.get(job.claim()).equals(LONG))
                .toList();
    }

    /** Empty unless a handler has had the job for long. */
    Optional<Duration> ageOf(final StoredJob job) {
        return Optional.ofNullable(job.holder() == null ? null : ages.get(job.claim()))
                .filter(age -> age.compareTo(LONG) >= 0);
    }
}
