/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.calls.LocalCalls;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.membership.health.core.Survey;
import io.totemic.queue.Delivery;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.StateLimits;
import io.totemic.spi.OpenStates;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One handle of the application on the queue of its node. Its end stops only its own consumers. Safe from any thread.
 */
final class QueueHandle implements QueueStore {

    private final OpenStates.Use<ProxyQueue> use;
    private final ProxyQueue queue;
    private final LocalCalls meter;
    private final Set<Subscription> consumers = new LinkedHashSet<>();
    private volatile boolean isClosed;

    QueueHandle(final OpenStates.Use<ProxyQueue> use, final LocalCalls meter) {
        this.meter = meter;
        this.use = use;
        queue = use.state();
    }

    /** A queue that is closed itself refuses with a better reason. */
    private ProxyQueue open() {
        if (isClosed && !queue.isClosed()) {
            throw new NotDoneException(Reason.REFUSED, "the queue is closed");
        }
        return queue;
    }

    private <T> CompletionStage<T> call(final Function<ProxyQueue, CompletionStage<T>> call) {
        return isClosed ? Refusals.unlessUnsendable(() -> call.apply(open())) : call.apply(queue);
    }

    @Override
    public CompletionStage<Placed> put(final NewJob job) {
        // A schedule may wait for its queue for any length of time.
        return job.schedule() == null
                ? meter.follow(LocalCalls.Kind.QUEUE_PUT, () -> call(open -> open.put(job)))
                : call(open -> open.put(job));
    }

    @Override
    public CompletionStage<Boolean> cancel(final String id) {
        return meter.follow(LocalCalls.Kind.QUEUE_CANCEL, () -> call(open -> open.cancel(id)));
    }

    @Override
    public CompletionStage<Boolean> retry(final String id) {
        return meter.follow(LocalCalls.Kind.QUEUE_RETRY, () -> call(open -> open.retry(id)));
    }

    @Override
    public Placed putAndWait(final NewJob job) {
        return meter.await(LocalCalls.Kind.QUEUE_PUT, () -> open().putAndWait(job));
    }

    @Override
    public boolean cancelAndWait(final String id) {
        return meter.await(LocalCalls.Kind.QUEUE_CANCEL, () -> open().cancelAndWait(id));
    }

    @Override
    public boolean retryAndWait(final String id) {
        return meter.await(LocalCalls.Kind.QUEUE_RETRY, () -> open().retryAndWait(id));
    }

    @Override
    public CompletionStage<Survey> survey(final String deadAfter, final String repeatedAfter) {
        return call(open -> open.survey(deadAfter, repeatedAfter));
    }

    @Override
    public synchronized Subscription consume(
            final int slots, final ConsumerTerms terms, final Consumer<Delivery> receiver) {
        if (isClosed) {
            throw new IllegalStateException("the queue is closed: open it again");
        }
        final Subscription consumer = queue.consume(slots, terms, receiver);
        consumers.add(consumer);
        return () -> end(consumer);
    }

    private synchronized void end(final Subscription consumer) {
        if (consumers.remove(consumer)) {
            consumer.close();
        }
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return call(open -> open.setLimits(limits));
    }

    @Override
    public CompletionStage<?> destroy() {
        return call(ProxyQueue::destroy);
    }

    @Override
    public boolean isClosed() {
        return isClosed || queue.isClosed();
    }

    /** While the queue does not serve, only its end makes the pending calls fail in time. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (use.release(queue.obstacle().isEmpty())) {
            consumers.forEach(Subscription::close);
        }
        consumers.clear();
    }
}
