/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Hindrance;
import io.totemic.client.transport.RealTimeTransport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.map.Subscription;
import io.totemic.queue.Delivery;
import io.totemic.queue.QueueStore;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.NewJob;
import io.totemic.replicated.StateLimits;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Turns the calls to one queue into those of the protocol. Safe from any thread. */
final class ClientQueue implements QueueStore {

    /** What a page of jobs counts in a batch, which bounds the pages in one response. */
    private static final int PAGE_BYTES = 128 * 1024;

    /** What the consumers of all queues of a client share. */
    record Shared(Semaphore room, AtomicLong lastNumber, KeepAlive keepAlive) {
        Shared() {
            this(new Semaphore(Limits.CONSUMERS_IN_SESSION_MAX), new AtomicLong(), new KeepAlive());
        }
    }

    /** All other threads of a client are daemons, so a worker would end with its {@code main} method. */
    static final class KeepAlive {
        private int consumers;
        private CompletableFuture<Void> none;

        synchronized void until(final CompletableFuture<Void> over) {
            if (consumers == 0) {
                none = new CompletableFuture<>();
                final Thread thread = new Thread(none::join, "totemic-client-consumers");
                thread.setDaemon(false);
                thread.start();
            }
            consumers++;
            final var _ = over.thenRun(this::onOver);
        }

        private synchronized void onOver() {
            if (--consumers == 0) {
                none.complete(null);
            }
        }
    }

    private final StateCalls calls;
    private final Shared shared;
    private final String name;
    private final Lane lane;
    private final List<ClientConsumer> consumers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> consumersOver = new CompletableFuture<>();

    ClientQueue(final StateCalls calls, final Shared shared) {
        this.calls = calls;
        this.shared = shared;
        name = calls.state.name();
        lane = calls.newLane();
        calls.liveInSession(
                () -> consumers.forEach(ClientConsumer::review),
                () -> consumers.stream().map(ClientConsumer::onMoving).flatMap(Optional::stream),
                consumersOver);
        calls.onClosed(() -> calls.loop.run(this::drain));
    }

    private void drain() {
        consumers.forEach(ClientConsumer::close);
        calls.loop.after(CLOSED_WITHIN, () -> consumers.forEach(ClientConsumer::stop));
        final var _ = CompletableFuture.allOf(
                        consumers.stream().map(consumer -> consumer.over).toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> consumersOver.complete(null));
    }

    @Override
    public CompletionStage<Placed> put(final NewJob job) {
        return calls.writeAndCallBack(terms -> put(job, terms));
    }

    @Override
    public Placed putAndWait(final NewJob job) {
        return calls.writeAndWait(terms -> put(job, terms));
    }

    private CompletableFuture<Placed> put(final NewJob job, final Terms terms) {
        return calls.call(
                lane,
                Lane.Kind.WRITE,
                job.value().length(),
                terms,
                (session, ms) -> QueueCall.PutJob.of(name, calls.mayCreate(), ms, session.id, job),
                answer -> {
                    final Answer.Effect effect = (Answer.Effect) answer;
                    return new Placed(effect.place(), effect.found());
                });
    }

    @Override
    public CompletionStage<Boolean> cancel(final String id) {
        return calls.writeAndCallBack(terms -> cancel(id, terms));
    }

    @Override
    public boolean cancelAndWait(final String id) {
        return calls.writeAndWait(terms -> cancel(id, terms));
    }

    private CompletableFuture<Boolean> cancel(final String id, final Terms terms) {
        return calls.call(
                lane,
                Lane.Kind.WRITE,
                id.length(),
                terms,
                (session, ms) -> new QueueCall.CancelJob(name, calls.mayCreate(), ms, session.id, id, null),
                ClientQueue::isAccepted);
    }

    @Override
    public CompletionStage<Boolean> retry(final String id) {
        return calls.writeAndCallBack(terms -> retry(id, terms));
    }

    @Override
    public boolean retryAndWait(final String id) {
        return calls.writeAndWait(terms -> retry(id, terms));
    }

    private CompletableFuture<Boolean> retry(final String id, final Terms terms) {
        return calls.call(
                lane,
                Lane.Kind.WRITE,
                id.length(),
                terms,
                (session, ms) -> new QueueCall.RetryJob(name, calls.mayCreate(), ms, session.id, id, null),
                ClientQueue::isAccepted);
    }

    static boolean isAccepted(final Answer answer) {
        return answer instanceof Answer.Effect effect && effect.accepted();
    }

    @Override
    public CompletionStage<Survey> survey(final String deadAfter, final String repeatedAfter) {
        return calls.callBack(
                lane,
                Lane.Kind.REPEATABLE,
                deadAfter == null && repeatedAfter == null ? 0 : PAGE_BYTES,
                (session, ms) -> new QueueCall.CountJobs(name, calls.mayCreate(), ms, deadAfter, repeatedAfter),
                answer -> {
                    final Answer.Counts found = (Answer.Counts) answer;
                    return new Survey(
                            found.counts(), found.dead(), Objects.requireNonNullElse(found.repeated(), List.of()));
                });
    }

    @Override
    public Subscription consume(final int slots, final ConsumerTerms terms, final Consumer<Delivery> receiver) {
        if (!shared.room.tryAcquire()) {
            throw new IllegalStateException("a client can have at most " + Limits.CONSUMERS_IN_SESSION_MAX
                    + " consumers: use fewer, with more slots");
        }
        final ClientConsumer consumer =
                new ClientConsumer(calls, shared.lastNumber::incrementAndGet, slots, terms, receiver);
        final var _ = consumer.over.thenRun(() -> {
            consumers.remove(consumer);
            shared.room.release();
        });
        if (calls.loop.transport instanceof RealTimeTransport) {
            shared.keepAlive.until(consumer.over);
        }
        calls.loop.run(() -> {
            consumers.add(consumer);
            if (isClosed()) {
                consumer.close();
            } else {
                consumer.review();
            }
        });
        return () -> calls.loop.run(consumer::close);
    }

    @Override
    public CompletionStage<Void> setLimits(final StateLimits limits) {
        return calls.setLimits(lane, limits);
    }

    @Override
    public CompletionStage<?> destroy() {
        return calls.destroy(lane, (session, ms) -> new QueueCall.DestroyQueue(name, ms));
    }

    @Override
    public Optional<Hindrance> hindrance() {
        return calls.hindrance();
    }

    @Override
    public boolean isClosed() {
        return calls.isClosed();
    }

    @Override
    public void close() {
        calls.close();
    }
}
