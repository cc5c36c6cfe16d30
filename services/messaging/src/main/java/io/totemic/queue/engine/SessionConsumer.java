/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.client.wire.Answer;
import io.totemic.client.wire.Call;
import io.totemic.client.wire.Limits;
import io.totemic.queue.Delivery;
import io.totemic.queue.data.Ending;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A consumer that a node runs for a client. Each job and each loss is news with a number, which is sent until the
 * client asks for what follows it. The actors of the gateway and of the queue both call this.
 */
final class SessionConsumer {

    private static final int PAGE_BYTES = 256 * 1024;

    final ProxyQueue queue;
    final String group;

    private final Runnable onNews;
    private final ProxyQueue.Consumption consumption;
    private final Map<Long, Delivery> open = new TreeMap<>();

    /** For each piece of news, the number of its job. A job itself has the number of its news. */
    private final TreeMap<Long, Long> news = new TreeMap<>();

    private int slots;
    private long lastNumber;
    private long sentUpTo;
    private long askedAtNs;
    private boolean isStopped;

    /** {@code onNews} runs on any thread. */
    SessionConsumer(final ProxyQueue queue, final Call.Consume call, final Runnable onNews, final long nowNs) {
        this.queue = queue;
        group = call.state().group();
        this.onNews = onNews;
        askedAtNs = nowNs;
        consumption = queue.consume(0, call.redelivery(), this::onDelivery);
    }

    synchronized void resize(final int newSlots) {
        slots = newSlots;
        consumption.resize(slots);
    }

    /** The most jobs that the node may have to hold for this consumer. */
    synchronized int load() {
        return Math.max(slots, open.size());
    }

    private synchronized void onDelivery(final Delivery delivery) {
        if (isStopped) {
            delivery.end(Ending.RETURNED, "");
            return;
        }
        final long number = lastNumber + 1;
        open.put(number, delivery);
        announce(number);
        final var unused = delivery.verdict().thenRun(() -> announce(number));
    }

    private synchronized void announce(final long job) {
        if (open.containsKey(job)) {
            news.put(++lastNumber, job);
            if (news.size() == 1) {
                onNews.run();
            }
        }
    }

    synchronized void onAsked(final long after, final long nowNs) {
        askedAtNs = nowNs;
        news.headMap(Math.min(after, sentUpTo), true).clear();
        news.values().removeIf(job -> !open.containsKey(job));
    }

    synchronized boolean hasNews() {
        return isStopped || !news.isEmpty();
    }

    synchronized Answer report() {
        final List<Answer.ClaimedJob> jobs = new ArrayList<>();
        final List<Long> lost = new ArrayList<>();
        long last = news.isEmpty() ? lastNumber : 0;
        long bytes = 0;
        for (final Map.Entry<Long, Long> item : news.entrySet()) {
            if (bytes >= PAGE_BYTES) {
                break;
            }
            last = item.getKey();
            final Delivery job = open.get(last);
            if (job != null) {
                jobs.add(new Answer.ClaimedJob(
                        last,
                        job.claim().id(),
                        job.value(),
                        job.attempt(),
                        job.dueMs(),
                        job.skipped().getAsLong(),
                        job.claim().token()));
                bytes += jobs.get(jobs.size() - 1).bytes();
            } else if (open.containsKey(item.getValue())) {
                lost.add(item.getValue());
            }
        }
        sentUpTo = Math.max(sentUpTo, last);
        return new Answer.Jobs(last, slots, jobs, lost);
    }

    /** Tells whether this call has acknowledged the job, or for another ending whether it was still held. */
    synchronized CompletableFuture<Boolean> end(final Call.EndJob call) {
        final Delivery job = call.number() <= sentUpTo ? open.remove(call.number()) : null;
        if (job == null) {
            return CompletableFuture.completedFuture(false);
        }
        job.end(call.ending(), call.error());
        return call.ending() == Ending.DONE ? job.verdict() : CompletableFuture.completedFuture(!job.isLost());
    }

    synchronized CompletableFuture<Boolean> extend(final Call.ExtendJob call) {
        final Delivery job = open.get(call.number());
        return job == null || job.isLost()
                ? CompletableFuture.completedFuture(false)
                : job.line().extend(job.claim(), call.seconds()).toCompletableFuture();
    }

    /** Stops if its queue is closed, or if nobody asks for its jobs, as after a call that came after its stop. */
    synchronized boolean stopIfUseless(final long nowNs) {
        if (queue.isClosed()
                || nowNs - askedAtNs
                        >= Limits.SESSION_TIMEOUT.plus(Limits.WAIT_MAX).toNanos()) {
            stop(queue.isClosed());
        }
        return isStopped;
    }

    /** An unplanned end costs the jobs that were sent an attempt, since one of them may have killed the client. */
    synchronized void stop(final boolean isPlanned) {
        isStopped = true;
        consumption.close();
        open.forEach((number, job) -> job.end(
                isPlanned || number > sentUpTo ? Ending.RETURNED : Ending.FAILED, "its client has stopped answering"));
        open.clear();
        news.clear();
    }
}
