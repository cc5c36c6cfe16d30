/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.engine;

import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.Delivery;
import io.totemic.queue.core.ConsumerId;
import io.totemic.queue.core.Phase;
import io.totemic.queue.core.QueueCommand;
import io.totemic.queue.core.QueueResult;
import io.totemic.queue.core.QueueState;
import io.totemic.queue.core.ScheduleGuard;
import io.totemic.queue.core.StoredJob;
import io.totemic.queue.core.Suspensions;
import io.totemic.queue.core.Worker;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import io.totemic.queue.data.RetryPolicy;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.ReplicatedService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The {@link Worker}s of one node, or of one of its guests, with their deliveries. Their settlements go out in batches.
 * Part of the actor.
 */
final class LocalConsumers {

    private static final int BATCH_MAX = 512;

    private final class Local implements Worker.Effects, Delivery.Line {
        private final QueueSignal.Consume wish;
        private final Worker worker;
        private boolean isAdopting;

        Local(final QueueSignal.Consume wish) {
            this.wish = wish;
            worker = new Worker(wish.consumer(), wish.slots(), wish.terms(), this);
            isAdopting = wish.isAdopted();
            if (isAdopting) {
                worker.adopt();
            }
        }

        /** Without a guard, the first offer of this consumer would remove the repeated jobs that it lacks. */
        boolean awaitsGuard(final QueueState state, final GroupMember member) {
            return worker.isAboutToDeclare()
                    && !state.consumers().byId().containsKey(new ConsumerId(member, wish.consumer()));
        }

        void onState(final QueueState state, final GroupMember member) {
            worker.onState(state, member);
            if (isAdopting) {
                isAdopting = false;
                wish.receiver().onAdopted();
            }
        }

        @Override
        public void start(final StoredJob job) {
            final CompletableFuture<Boolean> verdict = new CompletableFuture<>();
            verdicts.put(job.claim(), verdict);
            final StoredJob run = suspensions.withMissedRuns(job);
            wish.receiver()
                    .onDelivery(new Delivery(
                            job.claim(),
                            job.value(),
                            job.attempts(),
                            job.dueMs(),
                            () -> Timekeeper.skippedBy(run),
                            job.trail().context(),
                            verdict,
                            this));
        }

        @Override
        public void lose(final JobClaim claim) {
            verdicts.remove(claim).complete(false);
        }

        @Override
        public void settle(final QueueCommand.Settlement settlement) {
            unsent.add(FailedRuns.amended(settlement, wish.terms().policy(), seen));
            settlers.put(settlement.claim(), this);
        }

        @Override
        public void announce(final QueueCommand command) {
            send.accept(command);
        }

        @Override
        public void end(final JobClaim claim, final JobEnd how) {
            self.accept(new QueueSignal.Handled(wish.consumer(), claim, how));
        }

        @Override
        public boolean areClaimsCertain() {
            return isCurrent.getAsBoolean();
        }

        @Override
        public CompletionStage<Boolean> extend(final JobClaim claim, final int seconds) {
            return replica.execute(Draft.of(new QueueCommand.Extend(claim, seconds)))
                    .thenApply(QueueResult::isAccepted);
        }
    }

    private final Consumer<QueueSignal> self;
    private final ReplicatedService<QueueState, QueueCommand, QueueResult> replica;
    private final Consumer<QueueCommand> send;
    private final Suspensions suspensions;
    private final ScheduleGuard guard;
    private final Map<Long, Local> byNumber = new LinkedHashMap<>();
    private final Map<JobClaim, CompletableFuture<Boolean>> verdicts = new LinkedHashMap<>();
    private final Map<JobClaim, Local> settlers = new HashMap<>();
    private final List<QueueCommand.Settlement> unsent = new ArrayList<>();
    private QueueState seen = QueueState.EMPTY;
    private volatile BooleanSupplier isCurrent = () -> true;

    LocalConsumers(
            final Consumer<QueueSignal> self,
            final ReplicatedService<QueueState, QueueCommand, QueueResult> replica,
            final Suspensions suspensions,
            final Consumer<QueueCommand> send) {
        this.suspensions = suspensions;
        guard = new ScheduleGuard(suspensions, send);
        this.self = self;
        this.replica = replica;
        this.send = send;
    }

    private void add(final QueueSignal.Consume wish) {
        byNumber.put(wish.consumer(), new Local(wish));
    }

    /** Handles the message if it concerns a consumer. */
    void on(final QueueSignal message) {
        if (message instanceof QueueSignal.Handled handled) {
            worker(handled.consumer()).orElseThrow().onHandled(handled.claim(), handled.how());
        } else if (message instanceof QueueSignal.Answered answered) {
            onAnswered(answered.command(), answered.result());
        } else if (message instanceof QueueSignal.Consume consume) {
            add(consume);
        } else if (message instanceof QueueSignal.Resize resize) {
            worker(resize.consumer()).ifPresent(worker -> worker.resize(resize.slots()));
        } else if (message instanceof QueueSignal.Unsubscribe gone) {
            worker(gone.consumer()).ifPresent(Worker::close);
        }
    }

    /** The guest has left this node, so its consumers end here without a word to the replicas or to its client. */
    void abandon() {
        byNumber.values().forEach(local -> local.wish.onOver().run());
    }

    private Optional<Worker> worker(final long number) {
        return Optional.ofNullable(byNumber.get(number)).map(local -> local.worker);
    }

    Stream<Worker> workers() {
        return byNumber.values().stream().map(local -> local.worker);
    }

    void onState(final QueueState state, final GroupMember member) {
        seen = state;
        // An offer that was given up as unconfirmed may still have been applied, after its worker was forgotten.
        for (final ConsumerId id : state.consumers()
                .byId()
                .subMap(new ConsumerId(member, 0), new ConsumerId(member, Long.MAX_VALUE))
                .keySet()) {
            if (!byNumber.containsKey(id.number()) && !ScheduleGuard.hasNumber(id.number())) {
                add(new QueueSignal.Consume(
                        id.number(), 0, ConsumerTerms.of(RetryPolicy.DEFAULT), false, none -> {}, () -> {}));
                byNumber.get(id.number()).worker.close();
            }
        }
        // The offer of a node that was cut off wakes its jobs, so a late success must come first.
        sendSettlements(settlement -> Optional.ofNullable(
                        state.jobs().byId().get(settlement.claim().id()))
                .filter(job -> job.phase() == Phase.ORPHANED)
                .isPresent());
        final boolean isGuarded = guard.onState(state, member, workers().anyMatch(Worker::declaresJobs));
        for (final Local local : byNumber.values()) {
            if (isGuarded || !local.awaitsGuard(state, member)) {
                local.onState(state, member);
            }
        }
        sendSettlements(settlement -> true);
    }

    private void sendSettlements(final Predicate<QueueCommand.Settlement> isDue) {
        if (unsent.isEmpty()) {
            return;
        }
        final List<QueueCommand.Settlement> due = unsent.stream().filter(isDue).toList();
        unsent.removeIf(isDue);
        for (int from = 0; from < due.size(); from += BATCH_MAX) {
            send.accept(new QueueCommand.Settle(due.subList(from, Math.min(due.size(), from + BATCH_MAX))));
        }
    }

    void forgetClosed() {
        for (final Iterator<Local> all = byNumber.values().iterator(); all.hasNext(); ) {
            final Local local = all.next();
            if (local.worker.isOver()) {
                all.remove();
                local.wish.onOver().run();
            }
        }
    }

    private void onAnswered(final QueueCommand command, final Optional<QueueResult> result) {
        if (command instanceof QueueCommand.Offer offer) {
            onAnnounced(offer.consumer());
        } else if (command instanceof QueueCommand.Withdraw withdraw) {
            onAnnounced(withdraw.consumer());
        } else if (command instanceof QueueCommand.Settle settle) {
            if (result.orElse(null) instanceof QueueResult.Accepted accepted) {
                for (int i = 0; i < settle.settlements().size(); i++) {
                    onSettled(settle.settlements().get(i), accepted.each().get(i));
                }
            } else {
                unsent.addAll(settle.settlements());
            }
        }
    }

    private void onAnnounced(final long number) {
        if (ScheduleGuard.hasNumber(number)) {
            guard.onAnnounced();
        }
        worker(number).ifPresent(Worker::onAnnounced);
    }

    private void onSettled(final QueueCommand.Settlement settlement, final boolean isAccepted) {
        final Local local = settlers.remove(settlement.claim());
        local.worker.onSettled(settlement.claim());
        final CompletableFuture<Boolean> verdict = verdicts.remove(settlement.claim());
        if (verdict != null && (!isAccepted || settlement.how().ending() == Ending.DONE)) {
            verdict.complete(isAccepted);
        }
        local.wish.receiver().onSettled(settlement.claim());
    }

    /** All losses in the last state are reported, and no other node takes a claim while this condition holds. */
    void onConfirmed(final BooleanSupplier condition) {
        isCurrent = condition;
    }

    /** No claim will be confirmed any more. */
    void onStopped() {
        verdicts.values().forEach(verdict -> verdict.complete(false));
    }
}
