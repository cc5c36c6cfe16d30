/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.StateKind;
import java.util.Objects;

/** A call about a consumer that {@link QueueCall.Consume} has added to the session. */
@InternalApi
public sealed interface ConsumerCall extends Call.ToType {
    long consumer();

    @Override
    default StateKind kind() {
        return QueueStore.KIND;
    }

    /** Waits for the news after the {@code last} of an earlier answer. */
    record TakeJobs(String session, long consumer, long after, Long waitMs) implements ConsumerCall {}

    record EndJob(
            String session,
            long consumer,
            long number,
            Ending ending,
            String error,
            Integer retryAfterSeconds,
            Boolean unreadable,
            Boolean whole)
            implements ConsumerCall {

        public EndJob {
            Limits.require(ending != null, "ending is missing");
            error = NewJob.shortened(Objects.toString(error, ""));
            final var _ = new JobEnd(
                    ending, error, retryAfterSeconds, Boolean.TRUE.equals(unreadable), Boolean.TRUE.equals(whole));
        }

        public static EndJob of(final String session, final long consumer, final long number, final JobEnd how) {
            return new EndJob(
                    session,
                    consumer,
                    number,
                    how.ending(),
                    how.error(),
                    how.retryAfterS(),
                    how.isUnreadable() ? true : null,
                    how.isWhole() ? true : null);
        }

        public JobEnd toEnd() {
            return new JobEnd(
                    ending, error, retryAfterSeconds, Boolean.TRUE.equals(unreadable), Boolean.TRUE.equals(whole));
        }
    }

    record ExtendJob(String session, long consumer, long number, int seconds) implements ConsumerCall {
        public ExtendJob {
            Limits.require(seconds >= 0, "seconds must not be negative");
        }
    }

    record StopConsumer(String session, long consumer) implements ConsumerCall {}
}
