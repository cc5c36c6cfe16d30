/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.DoNotImplement;
import io.totemic.map.Subscription;
import io.totemic.map.Transaction;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * A durable queue that gives each job to one consumer of the cluster, at least once.
 *
 * <pre>
 * WorkQueue&lt;Mail&gt; mails = node.queue("mails", Mail.class);
 * mails.work(4, job -&gt; smtp.send(job.value()));
 * mails.putAndWait(mail);
 * </pre>
 *
 * <p>A confirmed job is delivered until it is acknowledged, cancelled or dead. A handler whose node is cut off runs on
 * beside its successor, so make its work idempotent by {@link Job#id}, or fence it by {@link Job#token}.
 *
 * <p>Safe from any thread. Every future completes, on a thread that may block, or fails with
 * {@link io.totemic.map.NotDoneException}. The methods that wait throw that exception, and a write that fails in a
 * future is logged too. The jobs of one thread are added in the order of its calls.
 *
 * @param <T> type of the values of jobs
 */
@DoNotImplement
public interface WorkQueue<T> extends AutoCloseable {

    /**
     * Does a job. It is acknowledged when this has returned, and the writes that this has called are made. If this
     * throws, or such a write fails and its future was not read, the job is delivered again after a back-off.
     */
    @FunctionalInterface
    interface Handler<T> {
        /** Runs on a thread of its own, and may block. */
        void handle(Job<T> job) throws Exception;
    }

    /** Adds a job, and completes when more than half of the nodes have it on disk. */
    CompletionStage<Place> put(T value);

    /** Like {@link #put(Object)}, but waits. */
    Place putAndWait(T value);

    /** Adds a job that becomes ready later. */
    CompletionStage<Place> put(T value, Due due);

    /** Like {@link #put(Object, Due)}, but waits. */
    Place putAndWait(T value, Due due);

    /**
     * Adds a job with an id of 1 to 200 characters that does not begin with a colon.
     *
     * @return false if nothing was changed, because a job with this id exists. The id is free again once that job is
     *     acknowledged, cancelled or dead. A new job takes the place of the dead one.
     */
    CompletionStage<Boolean> put(String id, T value);

    /** Like {@link #put(String, Object)}, but waits. */
    boolean putAndWait(String id, T value);

    /** The same for a job that becomes ready later. */
    CompletionStage<Boolean> put(String id, T value, Due due);

    /** Like {@link #put(String, Object, Due)}, but waits. */
    boolean putAndWait(String id, T value, Due due);

    /**
     * Adds a job if the transaction is made. The queue gets it a moment later, exactly once, and after the earlier jobs
     * from the same map or store. While the queue is full, the job waits there.
     */
    void put(Transaction transaction, T value);

    /** The same for a job that becomes ready later. A delay counts from when the queue gets the job. */
    void put(Transaction transaction, T value, Due due);

    /** The same for a job with an id. It is left out if the queue then has a job with that id which is not dead. */
    void put(Transaction transaction, String id, T value);

    /** The same for a job that becomes ready later. */
    void put(Transaction transaction, String id, T value, Due due);

    /** Like {@link #put(String, Object)}, but tells in which state the job is that has kept this one out. */
    CompletionStage<Submission> submit(String id, T value);

    /** Like {@link #submit(String, Object)}, but waits. */
    Submission submitAndWait(String id, T value);

    /** The same for a job that becomes ready later. */
    CompletionStage<Submission> submit(String id, T value, Due due);

    /** Like {@link #submit(String, Object, Due)}, but waits. */
    Submission submitAndWait(String id, T value, Due due);

    /**
     * Sees to it that a run with this value begins after this call, and tells what had the id. The new job replaces one
     * that waits or is dead. If a handler has a job with this id, the new job follows when that claim has ended. So a
     * handler can also put its own id again. Refused for the id of a repeated job.
     */
    CompletionStage<Submission> resubmit(String id, T value);

    /** Like {@link #resubmit(String, Object)}, but waits. */
    Submission resubmitAndWait(String id, T value);

    /** The same for a job that becomes ready later. */
    CompletionStage<Submission> resubmit(String id, T value, Due due);

    /** Like {@link #resubmit(String, Object, Due)}, but waits. */
    Submission resubmitAndWait(String id, T value, Due due);

    /**
     * Adds a job that becomes ready at each occurrence of the schedule, until it is cancelled. Every instance may call
     * this at its start. A different value or schedule replaces that of the repeated job with this id; a run that
     * is due by then is still made. On a node, this call waits without a timeout for a new queue to begin.
     *
     * @return false if nothing was changed, because the job is so already, or a job that is not repeated has the id
     */
    CompletionStage<Boolean> repeat(String id, T value, Schedule schedule);

    /** The first repeated jobs in the order of their ids: up to 1 000 of them. */
    CompletionStage<List<JobSchedule>> schedules();

    /** The next repeated jobs after this id; an empty list if there are no more. */
    CompletionStage<List<JobSchedule>> schedules(String afterId);

    /** Removes a job in any state; false if there is none. A running handler learns of it by {@link Job#whenLost}. */
    CompletionStage<Boolean> cancel(String id);

    /** Like {@link #cancel(String)}, but waits. */
    boolean cancelAndWait(String id);

    /** Makes a dead job ready, with all its attempts; false if no dead job has this id. */
    CompletionStage<Boolean> retry(String id);

    /** Like {@link #retry(String)}, but waits. */
    boolean retryAndWait(String id);

    /** The first dead jobs in the order of their ids: up to 1 000 of them, or about 256 KiB. */
    CompletionStage<List<DeadJob<T>>> dead();

    /** The next dead jobs after this id; an empty list if there are no more. */
    CompletionStage<List<DeadJob<T>>> dead(String afterId);

    /** How many jobs there are, after all calls that were answered before this one. */
    CompletionStage<JobCounts> counts();

    /** The same as {@link #consume(int, Handler)}. */
    default Subscription work(final int slots, final Handler<T> handler) {
        return consume(slots, handler);
    }

    /**
     * Has up to {@code slots} jobs handled at a time in this process. After the subscription is closed, running
     * handlers finish as usual, and {@link Subscription#closeAsync} tells when they have. A handler may take as long
     * as it needs.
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

    /**
     * Sets how large the queue may grow. The limit is stored with the queue, and counts on all nodes in place of
     * {@link QueueSettings#withLimitBytes}. A queue that is larger already loses nothing, and cannot grow.
     *
     * @param bytes at most 1 GiB; 0 removes the stored limit
     * @throws IllegalArgumentException if it is negative or too large
     */
    CompletionStage<Void> setLimitBytes(long bytes);

    /** Erases the queue with all its jobs, and closes it on all nodes. All nodes must be up. */
    CompletionStage<?> destroy();

    /** Whether this was closed or destroyed. */
    boolean isClosed();

    /**
     * Refuses further calls, and returns at once. Running handlers have 3 s to finish. After that their jobs go to
     * other consumers, which costs them no attempt.
     *
     * <p>A handle from a {@code Coordinator} closes only when each caller that has got it has closed it.
     */
    @Override
    void close();
}
