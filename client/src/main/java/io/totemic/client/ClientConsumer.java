/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.ConsumerCall;
import io.totemic.clientprotocol.Limits;
import io.totemic.clientprotocol.QueueCall;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.map.Reason;
import io.totemic.queue.Delivery;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * One consumer of a client. It moves with a lasting session, and keeps its jobs then. It is enrolled with each new
 * session, and loses its jobs with the old one. Handlers of lost jobs keep their slots until they end. Part of the
 * loop.
 */
final class ClientConsumer {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);
    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    /** A consumer is busy if it gets news this often. */
    private static final Duration BUSY_WITHIN = Duration.ofSeconds(1);

    /** A busy consumer waits so long for more, before it leaves the waiting to the heartbeats. */
    private static final Duration RESTS_AFTER = Duration.ofMillis(250);

    /** Any other asks again only after this time, so that the end of a short job needs no further connection. */
    private static final Duration ASKS_AGAIN_AFTER = Duration.ofMillis(50);

    final CompletableFuture<Void> over = new CompletableFuture<>();

    private final StateCalls calls;
    private final Loop loop;
    private final LongSupplier numbers;
    private final int slots;
    private final ConsumerTerms own;
    private final Consumer<Delivery> receiver;

    /** Null while there is none. */
    private Enrolment enrolment;

    private int handlers;
    private boolean isPausing;
    private boolean hasWarned;
    private boolean isClosed;

    ClientConsumer(
            final StateCalls calls,
            final LongSupplier numbers,
            final int slots,
            final ConsumerTerms own,
            final Consumer<Delivery> receiver) {
        this.calls = calls;
        this.numbers = numbers;
        this.slots = slots;
        this.own = own;
        this.receiver = receiver;
        loop = calls.loop;
    }

    void review() {
        final Session session = calls.attachment.session();
        if (enrolment != null && !enrolment.isIn(session)) {
            leave();
        }
        if (isClosed && (enrolment == null || enrolment.verdicts.isEmpty())) {
            stop();
            return;
        }
        if (enrolment == null && session != null && !isPausing) {
            enrolment = new Enrolment(session);
        }
        if (enrolment != null) {
            enrolment.offer(isClosed ? 0 : slots - handlers + enrolment.running);
            enrolment.lane.send();
            enrolment.take();
        }
    }

    /** What the next node is to take over; empty if the queue has nothing of this consumer. */
    Optional<SessionCall.KeptConsumer> onMoving() {
        review();
        return Optional.ofNullable(enrolment).flatMap(Enrolment::onMoving);
    }

    /** Takes no more jobs, and stops when the handlers have ended. */
    void close() {
        isClosed = true;
        review();
    }

    /** Gives all jobs back now. */
    void stop() {
        if (enrolment != null) {
            leave();
        }
        over.complete(null);
    }

    private void leave() {
        final Enrolment left = enrolment;
        enrolment = null;
        left.end();
    }

    private void onRefused(final Answer.NotDone refusal) {
        calls.onListenerRefused(refusal);
        if (!hasWarned) {
            Loop.LOG.warn("A consumer of {} is waiting: {}", calls.state, refusal.explanation());
        }
        hasWarned = true;
        leave();
        isPausing = true;
        loop.after(RETRY_AFTER, () -> {
            isPausing = false;
            review();
        });
    }

    /** This consumer as one session knows it. */
    private final class Enrolment {
        private final Session session;
        private final long number = numbers.getAsLong();
        private final Lane lane = new Lane(loop, calls.attachment);
        private final Map<Long, CompletableFuture<Boolean>> verdicts = new TreeMap<>();
        private final Map<Long, JobClaim> claims = new TreeMap<>();

        /** The attachment in which a node has added it; 0 before that, and in a session that ends with its node. */
        private long attachment;

        private boolean isAdded;

        /** Null unless news are awaited, or a pause after a failure. */
        private Runnable endTaking;

        /**
         * Whether the last call for news was answered, and has left a connection for the next. Getting a new one can
         * take seconds. A call that then waited for news too would miss its deadline, and so close that connection.
         */
        private boolean isConnected;

        /** Whether the last call had no news, so that the next one waits until a heartbeat tells of some. */
        private boolean isResting;

        /** Whether a heartbeat has told of news since the last call for news was sent. */
        private boolean isWoken;

        private boolean isBusy;
        private long newsAtNs = loop.nowNs() - BUSY_WITHIN.toNanos();
        private long takings;
        private long after;
        private int running;
        private int offered = -1;
        private boolean isOffering;

        Enrolment(final Session session) {
            this.session = session;
        }

        boolean isIn(final Session now) {
            return session.equals(now) && (attachment == 0 || attachment == session.attachmentTo(calls.state));
        }

        Optional<SessionCall.KeptConsumer> onMoving() {
            stopTaking();
            attachment = session.attachmentTo(calls.state);
            final List<SessionCall.KeptJob> jobs = claims.entrySet().stream()
                    .map(job -> new SessionCall.KeptJob(
                            job.getKey(), job.getValue().id(), job.getValue().token()))
                    .toList();
            return attachment == 0
                    ? Optional.empty()
                    : Optional.of(new SessionCall.KeptConsumer(
                            calls.state.name(),
                            number,
                            Math.max(0, offered),
                            own.policy(),
                            after,
                            jobs,
                            own.repeats()));
        }

        private boolean isCurrent() {
            return equals(enrolment);
        }

        /** The slots bound these calls. If one fails, the node and the client may disagree, so the enrolment ends. */
        private void call(final Lane.Draft draft, final Consumer<Answer> onAnswer) {
            final var terms =
                    new Terms(loop.nowNs() + Math.max(ANSWERED_WITHIN.toNanos(), session.timeout.toNanos()), true);
            final var _ = lane.add(Lane.Kind.REPEATABLE, 0, terms, draft)
                    .thenAcceptAsync(
                            result -> {
                                if (!isCurrent()) {
                                    return;
                                }
                                if (result.answer() instanceof Answer.NotDone notDone
                                        && notDone.reason() != Reason.UNKNOWN) {
                                    onRefused(notDone);
                                } else {
                                    onAnswer.accept(result.answer());
                                }
                                review();
                            },
                            loop::run);
        }

        void offer(final int wanted) {
            if (isOffering || wanted == offered) {
                return;
            }
            isOffering = true;
            call(
                    (now, ms) -> new QueueCall.Consume(
                            calls.state.name(),
                            calls.mayCreate(),
                            ms,
                            session.id,
                            number,
                            wanted,
                            own.policy(),
                            own.repeats()),
                    answer -> {
                        calls.onExists();
                        isOffering = false;
                        hasWarned = false;
                        offered = wanted;
                        isAdded = true;
                        session.addConsumer(number, this::wake);
                        attachment = session.attachmentTo(calls.state);
                    });
        }

        private void wake() {
            isResting = false;
            isWoken = true;
            isConnected = false;
            take();
        }

        private long waitMs() {
            return isConnected && isBusy ? RESTS_AFTER.toMillis() : 0;
        }

        /** The node holds the answer back until it has news. */
        void take() {
            if (isAdded && !isResting && endTaking == null && calls.attachment.isServing()) {
                isWoken = false;
                final long mine = ++takings;
                final Exchange taking = new Exchange(
                        loop,
                        session.line,
                        List.of(new ConsumerCall.TakeJobs(session.id, number, after, waitMs())),
                        Limits.WAIT_MAX.plus(Attachment.GRACE),
                        response -> {
                            if (mine == takings) {
                                onTaken(response);
                            }
                        });
                endTaking = () -> taking.giveUp("the news are no longer awaited");
            }
        }

        private void stopTaking() {
            takings++;
            isConnected = false;
            isResting = false;
            Optional.ofNullable(endTaking).ifPresent(Runnable::run);
            endTaking = null;
        }

        private void onTaken(final Transport.Response response) {
            endTaking = null;
            final Answer answer = response instanceof Transport.Answered answered
                    ? answered.answers().get(0)
                    : null;
            isConnected = answer != null;
            if (answer instanceof Answer.Jobs news) {
                isResting = !isWoken && news.last() == after;
                if (news.last() != after) {
                    onNews();
                }
                after = news.last();
                // An old offer may have overtaken the last one.
                offered = news.slots();
                news.jobs().forEach(job -> verdicts.put(job.number(), new CompletableFuture<>()));
                news.jobs().forEach(job -> claims.put(job.number(), new JobClaim(job.id(), job.token())));
                news.lost().stream()
                        .map(verdicts::get)
                        .filter(Objects::nonNull)
                        .forEach(verdict -> verdict.complete(false));
                news.jobs().forEach(this::start);
            } else if (answer instanceof Answer.NotDone notDone && notDone.reason() == Reason.REFUSED) {
                onRefused(notDone);
            } else {
                takeAfter(Attachment.PAUSE);
            }
            review();
        }

        private void onNews() {
            isBusy = loop.nowNs() - newsAtNs < BUSY_WITHIN.toNanos();
            newsAtNs = loop.nowNs();
            if (!isBusy) {
                takeAfter(ASKS_AGAIN_AFTER);
            }
        }

        private void takeAfter(final Duration pause) {
            endTaking = loop.after(pause, () -> {
                endTaking = null;
                take();
            });
        }

        private void start(final Answer.ClaimedJob job) {
            if (handlers >= slots) {
                settle(job.number(), JobEnd.RETURNED);
                return;
            }
            handlers++;
            running++;
            receiver.accept(new Delivery(
                    new JobClaim(job.id(), job.token()),
                    job.value(),
                    job.attempt(),
                    job.dueMs(),
                    job::skipped,
                    Objects.toString(job.context(), ""),
                    verdicts.get(job.number()),
                    lineOf(job.number())));
        }

        private Delivery.Line lineOf(final long job) {
            return new Delivery.Line() {
                @Override
                public void end(final JobClaim claim, final JobEnd how) {
                    loop.run(() -> {
                        handlers--;
                        running--;
                        settle(job, how);
                        review();
                    });
                }

                @Override
                public CompletionStage<Boolean> extend(final JobClaim claim, final int seconds) {
                    return calls.callBack(
                            lane,
                            Lane.Kind.REPEATABLE,
                            0,
                            (now, ms) -> new ConsumerCall.ExtendJob(session.id, number, job, seconds),
                            ClientQueue::isAccepted);
                }
            };
        }

        private void settle(final long job, final JobEnd how) {
            final long epoch = session.epoch();
            final Lane.Draft end = (now, ms) -> ConsumerCall.EndJob.of(session.id, number, job, how);
            call(end, answer -> {
                claims.remove(job);
                final CompletableFuture<Boolean> verdict = verdicts.remove(job);
                if (how.ending() == Ending.DONE) {
                    verdict.complete(ClientQueue.isAccepted(answer));
                }
                // The answer may be that of the last node. The next one keeps the job's slot until it hears the end.
                if (session.epoch() != epoch) {
                    call(end, repeated -> {});
                }
            });
        }

        void end() {
            lane.abort("the consumer has lost its jobs");
            verdicts.values().forEach(verdict -> verdict.complete(false));
            stopTaking();
            session.removeConsumer(number);
            // Otherwise the jobs would wait for the end of the session, which waits for the holders of locks.
            session.send(List.of(new ConsumerCall.StopConsumer(session.id, number)), Attachment.GRACE, response -> {});
        }
    }
}
