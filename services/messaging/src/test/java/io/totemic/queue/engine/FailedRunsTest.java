/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.data.Bytes;
import io.totemic.queue.core.ConsumerTable;
import io.totemic.queue.core.JobTable;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.Repetition;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Trail;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The pauses between all attempts of a job that keeps failing. */
final class FailedRunsTest {

    private static LongSummaryStatistics pausesOf(final Repetition repetition, final RetryPolicy policy) {
        final var failure = new QueueCommand.Settlement(new JobClaim("id", Place.NONE), JobEnd.of(Ending.FAILED, ""));
        return IntStream.range(1, policy.maxAttempts())
                .mapToLong(attempt -> {
                    final StoredJob job = new StoredJob(
                            "id",
                            Bytes.of(new byte[0]),
                            Phase.READY,
                            0,
                            0,
                            attempt,
                            "",
                            repetition,
                            null,
                            Trail.NONE,
                            null);
                    final QueueState state = QueueState.EMPTY.with(JobTable.EMPTY.with(job), ConsumerTable.EMPTY);
                    final JobEnd how =
                            FailedRuns.amended(failure, policy, state).how();
                    return Objects.requireNonNullElse(how.retryAfterS(), (int) policy.backoffAfter(attempt));
                })
                .summaryStatistics();
    }

    @Test
    void shouldLastADayByDefault() {
        final LongSummaryStatistics pauses = pausesOf(null, RetryPolicy.DEFAULT);

        assertThat(Duration.ofSeconds(pauses.getSum())).isBetween(Duration.ofHours(24), Duration.ofHours(25));
        assertThat(pauses.getMax()).isEqualTo(600);
    }

    @Test
    void shouldLastUntilTheNextRunOfARareJob() {
        final long sumS =
                pausesOf(new Repetition("every PT168H", 0), RetryPolicy.DEFAULT).getSum();

        assertThat(Duration.ofSeconds(sumS)).isBetween(Duration.ofHours(168), Duration.ofHours(169));
    }

    @Test
    void shouldNotHoldUpAFrequentJob() {
        assertThat(pausesOf(new Repetition("every PT10S", 0), RetryPolicy.DEFAULT)
                        .getMax())
                .isEqualTo(60);
    }

    @Test
    void shouldLeaveNamedLimitsAlone() {
        final RetryPolicy named = new RetryPolicy(30, 20, 1, 600);

        assertThat(pausesOf(new Repetition("every PT168H", 0), named).getSum())
                .isEqualTo(pausesOf(null, named).getSum());
    }
}
