/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import io.totemic.annotation.InternalApi;
import io.totemic.map.data.Bytes;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.NewJob;
import io.totemic.queue.data.RetryPolicy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A call to a queue. */
@InternalApi
public sealed interface QueueCall extends Call.ToState {
    String queue();

    @Override
    default StateName state() {
        return new StateName(QueueStore.KIND, queue());
    }

    @Override
    default boolean mayChange() {
        return !(this instanceof CountJobs);
    }

    record PutJob(
            String queue,
            boolean create,
            Long timeoutMs,
            String session,
            String id,
            Bytes value,
            int delaySeconds,
            Long atMs,
            String schedule,
            Call.Once once,
            Boolean replace,
            String context)
            implements QueueCall, Call.Numbered {

        public PutJob {
            final var _ = jobOf(id, value, delaySeconds, atMs, schedule, replace, context);
        }

        /** The call gets its number when it is sent. */
        public static PutJob of(
                final String queue,
                final boolean create,
                final Long timeoutMs,
                final String session,
                final NewJob job) {
            return new PutJob(
                    queue,
                    create,
                    timeoutMs,
                    session,
                    job.id(),
                    job.value(),
                    job.delayS(),
                    job.atMs(),
                    job.schedule(),
                    null,
                    job.replaces() ? true : null,
                    job.context().isEmpty() ? null : job.context());
        }

        @Override
        public PutJob with(final Call.Once number) {
            return new PutJob(
                    queue,
                    create,
                    timeoutMs,
                    session,
                    id,
                    value,
                    delaySeconds,
                    atMs,
                    schedule,
                    number,
                    replace,
                    context);
        }

        public NewJob toJob() {
            return jobOf(id, value, delaySeconds, atMs, schedule, replace, context);
        }

        private static NewJob jobOf(
                final String id,
                final Bytes value,
                final int delayS,
                final Long atMs,
                final String schedule,
                final Boolean replace,
                final String context) {
            return new NewJob(
                    id, value, delayS, atMs, schedule, Boolean.TRUE.equals(replace), Objects.toString(context, ""));
        }
    }

    record CancelJob(String queue, boolean create, Long timeoutMs, String session, String id, Call.Once once)
            implements QueueCall, Call.Numbered {
        public CancelJob {
            Limits.require(id != null, "id is missing");
        }

        @Override
        public CancelJob with(final Call.Once number) {
            return new CancelJob(queue, create, timeoutMs, session, id, number);
        }
    }

    record RetryJob(String queue, boolean create, Long timeoutMs, String session, String id, Call.Once once)
            implements QueueCall, Call.Numbered {
        public RetryJob {
            Limits.require(id != null, "id is missing");
        }

        @Override
        public RetryJob with(final Call.Once number) {
            return new RetryJob(queue, create, timeoutMs, session, id, number);
        }
    }

    record CountJobs(String queue, boolean create, Long timeoutMs, String deadAfter, String repeatedAfter)
            implements QueueCall {}

    record DestroyQueue(String queue, Long timeoutMs) implements QueueCall {}

    /** Adds a consumer to the session, or changes its slots. */
    record Consume(
            String queue,
            boolean create,
            Long timeoutMs,
            String session,
            long consumer,
            Integer slots,
            RetryPolicy redelivery,
            List<Declaration> repeats)
            implements QueueCall {
        public Consume {
            Limits.require(session != null, "a consumer needs a session");
            Limits.require(
                    slots != null && slots >= 0 && slots <= QueueStore.SLOTS_MAX,
                    "slots must be 0.." + QueueStore.SLOTS_MAX);
            redelivery = Objects.requireNonNullElse(redelivery, RetryPolicy.DEFAULT);
            final var _ = new ConsumerTerms(redelivery, repeats, true);
        }

        public ConsumerTerms toTerms() {
            return new ConsumerTerms(redelivery, repeats, true);
        }

        @Override
        public Optional<StateName> attachesTo() {
            return Optional.of(state());
        }
    }
}
