/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.DoNotImplement;
import io.totemic.map.Subscription;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A durable queue that gives each job to one consumer of the cluster, at least once.
 *
 * <pre>
 * WorkQueue&lt;Mail&gt; mails = node.queue("mails", Mail.class);
 * mails.consume(4, job -&gt; smtp.send(job.value()));
 * mails.put(mail);
 * </pre>
 *
 * <p>A confirmed job is delivered until it is acknowledged, cancelled or dead. A handler whose node is cut off runs on
 * beside its successor, so make its work idempotent by {@link Job#id}, or fence it by {@link Job#token}.
 *
 * <p>Safe from any thread. Every future completes, on a thread that may block, or fails with
 * {@link io.totemic.map.NotDoneException}. The jobs of one thread are added in the order of its calls.
 *
 * @param <T> type of the values of jobs
 */
@DoNotImplement
public interface WorkQueue<T> extends AutoCloseable {

    /** Does a job. Returning acknowledges it, and throwing has it delivered again after a back-off. */
    @FunctionalInterface
    interface Handler<T> {
        /** Runs on a thread of its own, and may block. */
        void handle(Job<T> job) throws Exception;
    }

    /** Adds a job, and completes when more than half of the nodes have it on disk. */
    CompletionStage<Place> put(T value);

    /** Adds a job that becomes ready later. */
    CompletionStage<Place> put(T value, Due due);

    /**
     * Adds a job with an id of 1 to 200 characters that does not begin with a colon.
     *
     * @return false if nothing was changed, because a job with this id exists. The id is free again once that job is
     *     acknowledged or cancelled.
     */
    CompletionStage<Boolean> put(String id, T value);

    /** The same for a job that becomes ready later. */
    CompletionStage<Boolean> put(String id, T value, Due due);

    /**
     * Adds a job that becomes ready at each occurrence of the schedule, until it is cancelled. Every instance may call
     * this at its start. A different value or schedule replaces that of the repeated job with this id.
     *
     * @return false if nothing was changed, because the job is so already, or a job that is not repeated has the id
     */
    CompletionStage<Boolean> repeat(String id, T value, Schedule schedule);

    /** Removes a job in any state; false if there is none. A running handler learns of it by {@link Job#whenLost}. */
    CompletionStage<Boolean> cancel(String id);

    /** Makes a dead job ready, with all its attempts; false if no dead job has this id. */
    CompletionStage<Boolean> retry(String id);

    /** The first dead jobs in the order of their ids: up to 1 000 of them, or about 256 KiB. */
    CompletionStage<List<DeadJob<T>>> dead();

    /** The next dead jobs after this id; an empty list if there are no more. */
    CompletionStage<List<DeadJob<T>>> dead(String afterId);

    /** How many jobs there are, after all calls that were answered before this one. */
    CompletionStage<JobCounts> counts();

    /**
     * Has up to {@code slots} jobs handled at a time in this process. After the subscription is closed, running
     * handlers finish as usual.
     *
     * @throws IllegalArgumentException unless {@code slots} is 1 to 1 024
     * @throws IllegalStateException if the queue is closed, or has too many consumers in this process
     */
    Subscription consume(int slots, Handler<T> handler);

    /** The same with other than the {@link Redelivery#DEFAULT default} rules for jobs that are not acknowledged. */
    Subscription consume(int slots, Redelivery redelivery, Handler<T> handler);

    /** Like {@link #consume(int, Handler)}, but a job keeps its slot and no thread until its stage completes. */
    Subscription consumeAsync(int slots, Function<Job<T>, ? extends CompletionStage<?>> handler);

    /** The same with other rules for jobs that are not acknowledged. */
    Subscription consumeAsync(int slots, Redelivery redelivery, Function<Job<T>, ? extends CompletionStage<?>> handler);

    /** Erases the queue with all its jobs, and closes it on all nodes. All nodes must be up. */
    CompletionStage<?> destroy();

    /** Whether this was closed or destroyed. */
    boolean isClosed();

    /**
     * Refuses further calls, and returns at once. Running handlers have 3 s to finish. After that their jobs go to
     * other consumers, which costs them no attempt.
     */
    @Override
    void close();
}
