/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.queue.Delivery;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.spi.ClientRequests;
import io.totemic.spi.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * A consumer that a node runs for a client. Each job and each loss is news with a number, which is sent until the
 * client asks for what follows it. The actors of the gateway and of the queue both call this.
 */
final class SessionConsumer implements QueueSignal.Receiver, ClientRequests.Inbox {

    private static final int PAGE_BYTES = 256 * 1024;
    private static final int WITHDRAWN_MAX = 256;

    final ProxyQueue queue;
    final String group;

    private final Runnable onNews;

    /** Such a client keeps a job until the replicas have its end. Otherwise its next node would deliver it again. */
    final boolean isOfGuest;

    private final ProxyQueue.Consumption consumption;

    /** The jobs that the client has not ended, without their unheard. */
    private final Map<Long, Delivery> open = new TreeMap<>();

    /**
     * Those that the client may not have received, with their values. Each is kept only while the queue has its claim,
     * and so counts its bytes.
     */
    private final Map<Long, Delivery> unheard = new HashMap<>();

    /** Lost jobs that the client seems never to have received. In case it has, it is still told of their loss. */
    private final Set<Long> withdrawn = new HashSet<>();

    /** For each piece of news, the number of its job. A job itself has the number of its news. */
    private final TreeMap<Long, Long> news = new TreeMap<>();

    /** The jobs that the client has brought from another node, until the queue has said whether it still has them. */
    private final Map<JobClaim, Long> brought = new LinkedHashMap<>();

    /** Those that it has lost, and not ended yet. They keep their slots. */
    private final Set<Long> gone = new HashSet<>();

    private final Map<JobClaim, CompletableFuture<Void>> settling = new HashMap<>();
    private final Map<Long, CompletableFuture<Boolean>> ending = new HashMap<>();
    private final Duration askedWithin;
    private boolean isAdopting;
    private int slots;
    private long lastNumber;
    private long sentUpTo;
    private long askedAtNs;
    private boolean isStopped;

    /** Whether the last answer had no news, after which a client may stop asking. */
    private boolean isResting;

    /** The client must hear of each change of its slots, because an old offer may have overtaken its last one. */
    private boolean hasUntoldSlots;

    /**
     * Adds the consumer to its queue.
     *
     * @param visit empty if the session ends with this node
     * @param kept empty unless the consumer comes from another node
     * @param onNews runs on any thread
     */
    SessionConsumer(
            final ProxyQueue queue,
            final QueueCall.Consume call,
            final Optional<Visit> visit,
            final Optional<SessionCall.KeptConsumer> kept,
            final Runnable onNews,
            final long nowNs) {
        this.queue = queue;
        group = call.state().group();
        this.onNews = onNews;
        askedWithin = visit.map(guest -> guest.identity().timeout())
                .orElse(Limits.SESSION_TIMEOUT)
                .plus(Limits.WAIT_MAX);
        // The actor of the queue may call back at once.
        synchronized (this) {
            askedAtNs = nowNs;
            slots = call.slots();
            isAdopting = kept.isPresent();
            lastNumber = kept.map(SessionCall.KeptConsumer::after).orElse(0L);
            sentUpTo = lastNumber;
            kept.ifPresent(had ->
                    had.jobs().forEach(job -> brought.put(new JobClaim(job.id(), job.token()), job.number())));
            consumption = visit.map(guest -> queue.consume(guest, call, isAdopting, this))
                    .orElseGet(() -> queue.consume(slots, call.toTerms(), this::onDelivery));
        }
        isOfGuest = visit.isPresent();
    }

    synchronized void resize(final int newSlots) {
        hasUntoldSlots |= slots != newSlots;
        slots = newSlots;
        consumption.resize(Math.max(0, slots - gone.size()));
    }

    /** Whether the queue has yet to say which of its jobs the client still has. */
    synchronized boolean isAdopting() {
        return isAdopting;
    }

    @Override
    public synchronized void onAdopted() {
        isAdopting = false;
        if (!brought.isEmpty()) {
            gone.addAll(brought.values());
            brought.values().forEach(this::announce);
            brought.clear();
            resize(slots);
        }
        onNews.run();
    }

    @Override
    public synchronized void onSettled(final JobClaim claim) {
        Optional.ofNullable(settling.remove(claim)).ifPresent(settled -> settled.complete(null));
    }

    /** The most jobs that the node may have to hold for this consumer. */
    synchronized int load() {
        return Math.max(slots, open.size());
    }

    @Override
    public synchronized void onDelivery(final Delivery delivery) {
        if (isStopped) {
            delivery.end(JobEnd.RETURNED);
            return;
        }
        final Long known = brought.remove(delivery.claim());
        final long number = known == null ? lastNumber + 1 : known;
        open.put(number, delivery.withoutValue());
        if (known == null) {
            unheard.put(number, delivery);
            announce(number);
        }
        final var _ = delivery.verdict().thenRun(() -> onClaimOver(number));
    }

    private synchronized void onClaimOver(final long job) {
        if (unheard.remove(job) != null && job > sentUpTo) {
            giveBack(job);
        }
        announce(job);
    }

    /** The client does not have this lost job, and will not get it, so its slot is free. */
    private void giveBack(final long job) {
        news.remove(job);
        open.remove(job).end(JobEnd.RETURNED);
    }

    private synchronized void announce(final long job) {
        if (isOpen(job)) {
            news.put(++lastNumber, job);
            if (news.size() == 1) {
                onNews.run();
            }
        }
    }

    private boolean isOpen(final long job) {
        return open.containsKey(job) || gone.contains(job) || withdrawn.contains(job);
    }

    synchronized void onAsked(final long after, final long nowNs) {
        askedAtNs = nowNs;
        isResting = false;
        final Map<Long, Long> heard = news.headMap(Math.min(after, sentUpTo), true);
        heard.keySet().forEach(unheard::remove);
        heard.values().forEach(withdrawn::remove);
        heard.clear();
        for (final long sent : List.copyOf(news.headMap(sentUpTo, true).keySet())) {
            if (open.containsKey(sent) && !unheard.containsKey(sent)) {
                giveBack(sent);
                if (withdrawn.size() < WITHDRAWN_MAX) {
                    withdrawn.add(sent);
                }
            }
        }
        news.values().removeIf(job -> !isOpen(job));
    }

    /** Counts as asking, unless the client has news that it does not fetch. */
    @Override
    public synchronized void onNamed(final long nowNs) {
        askedAtNs = hasNews() ? askedAtNs : nowNs;
    }

    @Override
    public synchronized boolean isDue() {
        return hasNews() || hasUntoldSlots;
    }

    @Override
    public synchronized boolean takeAlarm() {
        final boolean isAlarm = isResting && hasNews();
        isResting &= !isAlarm;
        return isAlarm;
    }

    synchronized boolean hasNews() {
        return isStopped || !news.isEmpty();
    }

    synchronized Answer report() {
        final List<Answer.ClaimedJob> jobs = new ArrayList<>();
        final List<Long> lost = new ArrayList<>();
        long last = news.isEmpty() ? lastNumber : news.firstKey() - 1;
        long bytes = 0;
        for (final Map.Entry<Long, Long> item : news.entrySet()) {
            if (bytes >= PAGE_BYTES) {
                break;
            }
            final Delivery job = unheard.get(item.getKey());
            if (job == null && open.containsKey(item.getKey())) {
                // It was lost while this call waited. The next call gives it back, so this one must not pass it.
                break;
            }
            last = item.getKey();
            if (job != null) {
                jobs.add(new Answer.ClaimedJob(
                        last,
                        job.claim().id(),
                        job.value(),
                        job.attempt(),
                        job.dueMs(),
                        job.skipped().getAsLong(),
                        job.claim().token(),
                        job.context().isEmpty() ? null : job.context()));
                bytes += jobs.get(jobs.size() - 1).bytes();
            } else if (isOpen(item.getValue())) {
                lost.add(item.getValue());
            }
        }
        sentUpTo = Math.max(sentUpTo, last);
        isResting = news.isEmpty();
        hasUntoldSlots = false;
        return new Answer.Jobs(last, slots, jobs, lost);
    }

    /** Tells whether this call has acknowledged the job, or for another ending whether it was still held. */
    synchronized CompletableFuture<Boolean> end(final ConsumerCall.EndJob call) {
        final Delivery job = call.number() <= sentUpTo ? open.remove(call.number()) : null;
        if (gone.remove(call.number())) {
            resize(slots);
        }
        if (job == null) {
            return ending.getOrDefault(call.number(), CompletableFuture.completedFuture(false));
        }
        unheard.remove(call.number());
        ending.values().removeIf(CompletableFuture::isDone);
        final CompletableFuture<Void> settled = isOfGuest
                ? settling.computeIfAbsent(job.claim(), absent -> new CompletableFuture<>())
                : CompletableFuture.completedFuture(null);
        job.end(call.toEnd());
        final CompletableFuture<Boolean> effect =
                call.ending() == Ending.DONE ? job.verdict() : settled.thenApply(done -> !job.isLost());
        if (isOfGuest) {
            ending.put(call.number(), effect);
        }
        return effect;
    }

    synchronized CompletableFuture<Boolean> extend(final ConsumerCall.ExtendJob call) {
        final Delivery job = open.get(call.number());
        return job == null || job.isLost()
                ? CompletableFuture.completedFuture(false)
                : job.line().extend(job.claim(), call.seconds()).toCompletableFuture();
    }

    /** Stops if its queue is closed, or if nobody asks for its jobs, as after a call that came after its stop. */
    synchronized boolean stopIfUseless(final long nowNs) {
        if (queue.isClosed() || nowNs - askedAtNs >= askedWithin.toNanos()) {
            stop(queue.isClosed());
        }
        return isStopped;
    }

    /** An unplanned end costs the jobs that were sent an attempt, since one of them may have killed the client. */
    synchronized void stop(final boolean isPlanned) {
        isStopped = true;
        consumption.close();
        open.forEach((number, job) -> job.end(isPlanned || number > sentUpTo ? JobEnd.RETURNED : JobEnd.ABANDONED));
        open.clear();
        unheard.clear();
        news.clear();
    }
}
