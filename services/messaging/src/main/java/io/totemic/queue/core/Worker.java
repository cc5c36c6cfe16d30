/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Ending;
import io.totemic.queue.data.JobClaim;
import io.totemic.queue.data.JobEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One consumer on its own node. It compares its handlers with each state that the replica shows, so it needs no event
 * and may skip states.
 *
 * <pre>
 * stage     event                          next stage  effect
 * (none)    claimed, and a slot is free    RUNNING     start
 * (none)    claimed, but lost too often    SETTLING    settle as rejected
 * (none)    claimed on an earlier node     RUNNING     start
 * (none)    claimed otherwise              SETTLING    settle as returned
 * RUNNING   the handler ends               SETTLING    settle as the handler says
 * RUNNING   claim gone, or node cut off    LOST        lose
 * LOST      the handler ends               SETTLING    settle as done if it has done all its work, else as returned
 * SETTLING  the replicas have answered     (none)
 * </pre>
 */
public final class Worker {

    /** What a worker has its actor do. */
    public interface Effects {
        void start(StoredJob job);

        void lose(JobClaim claim);

        /** Has the settlement applied, after any announcement, and then calls {@link #onSettled}. */
        void settle(QueueCommand.Settlement settlement);

        /** Sends the command, and calls {@link #onAnnounced} whatever becomes of it. */
        void announce(QueueCommand command);
    }

    /** The end of a job that may be what ends the processes that run it. */
    public static final JobEnd LOST_TOO_OFTEN =
            JobEnd.of(Ending.REJECTED, "five processes were lost while they had it");

    /** The default attempts would let such a job end one process after the other for hours. */
    private static final int LOSSES_MAX = 5;

    private enum Stage {
        RUNNING,
        LOST,
        SETTLING
    }

    private final long number;
    private final ConsumerTerms terms;
    private final Effects out;
    private final Map<JobClaim, Stage> stages = new LinkedHashMap<>();
    private int slots;
    private int handlers;
    private boolean isAnnouncing;
    private boolean isClosed;
    private boolean isRegistered;
    private boolean isAdopting;

    public Worker(final long number, final int slots, final ConsumerTerms terms, final Effects out) {
        this.number = number;
        this.slots = slots;
        this.terms = terms;
        this.out = out;
    }

    /** The replica serves this state. It must be at least as recent as all answers so far. */
    public void onState(final QueueState state, final GroupMember self) {
        final StoredConsumer stored = state.consumers().byId().get(new ConsumerId(self, number));
        isRegistered = stored != null;
        int unclaimedHandlers = 0;
        for (final Map.Entry<JobClaim, Stage> each : stages.entrySet()) {
            if (each.getValue() != Stage.SETTLING && (stored == null || !stored.has(each.getKey()))) {
                lose(each);
                unclaimedHandlers++;
            }
        }
        if (stored != null) {
            startNewClaims(stored, state.jobs());
        }
        isAdopting = false;
        if (!isAnnouncing) {
            announcement(stored, isClosed ? 0 : Math.max(0, slots - unclaimedHandlers))
                    .ifPresent(command -> {
                        isAnnouncing = true;
                        out.announce(command);
                    });
        }
    }

    private void startNewClaims(final StoredConsumer stored, final JobTable jobs) {
        final List<StoredJob> fresh = new ArrayList<>();
        stored.claims().forEach((id, token) -> {
            if (!stages.containsKey(new JobClaim(id, token))) {
                fresh.add(jobs.byId().get(id));
            }
        });
        fresh.sort(Comparator.comparingLong(job -> job.holder().readyRank()));
        for (final StoredJob job : fresh) {
            if (!isAdopting && (isClosed || handlers >= slots)) {
                RareBranch.CLAIM_WITHOUT_A_FREE_SLOT.reach();
                settle(job.claim(), JobEnd.RETURNED);
            } else if (!isAdopting && isLostTooOften(job)) {
                settle(job.claim(), LOST_TOO_OFTEN);
            } else {
                handlers++;
                stages.put(job.claim(), Stage.RUNNING);
                out.start(job);
            }
        }
    }

    /** A dead job that is retried keeps its losses, but its attempts begin anew. */
    private boolean isLostTooOften(final StoredJob job) {
        return job.trail().losses() >= LOSSES_MAX
                && job.attempts() > LOSSES_MAX
                && terms.policy().hasDefaultLimit();
    }

    private Optional<QueueCommand> announcement(final StoredConsumer stored, final int offered) {
        if (isClosed && stored == null) {
            return Optional.empty();
        }
        if (isClosed && stages.isEmpty()) {
            return Optional.of(new QueueCommand.Withdraw(number));
        }
        final List<String> ended =
                stored == null ? List.of() : endedOf(stored.conduct().overdue());
        final boolean isKnown = stored != null
                && stored.slots() == offered
                && stored.isLeaving() == isClosed
                && stored.terms().equals(terms);
        return isKnown && ended.isEmpty()
                ? Optional.empty()
                : Optional.of(new QueueCommand.Offer(
                        number, offered, stored == null ? 0 : stored.slots(), isClosed, terms, ended));
    }

    /** A job counts as running until it is settled, or it could come back before its late success is known. */
    private List<String> endedOf(final Set<String> overdue) {
        if (overdue.isEmpty()) {
            return List.of();
        }
        final Set<String> running = stages.keySet().stream().map(JobClaim::id).collect(Collectors.toSet());
        return overdue.stream().filter(id -> !running.contains(id)).toList();
    }

    /** Other nodes may have given the jobs to other consumers. */
    public void onCutOff() {
        stages.entrySet().forEach(this::lose);
    }

    private void lose(final Map.Entry<JobClaim, Stage> claim) {
        if (claim.getValue() == Stage.RUNNING) {
            claim.setValue(Stage.LOST);
            out.lose(claim.getKey());
        }
    }

    /** A handler that was told of a loss may have returned early, so only whole work acknowledges the job. */
    public void onHandled(final JobClaim claim, final JobEnd how) {
        handlers--;
        settle(claim, stages.get(claim) == Stage.LOST && !how.isWhole() ? JobEnd.RETURNED : how);
    }

    private void settle(final JobClaim claim, final JobEnd how) {
        stages.put(claim, Stage.SETTLING);
        out.settle(new QueueCommand.Settlement(claim, how));
    }

    public void onSettled(final JobClaim claim) {
        stages.remove(claim);
    }

    public void onAnnounced() {
        isAnnouncing = false;
        isRegistered = true;
    }

    /** The consumer comes from another node, so the claims in the next state may have handlers already. */
    public void adopt() {
        isAdopting = true;
    }

    /** Takes so many jobs at a time from now on. */
    public void resize(final int newSlots) {
        slots = newSlots;
    }

    /** Starts no more handlers. */
    public void close() {
        isClosed = true;
    }

    /** Whether the replicas have its declarations, or will get them. */
    public boolean declaresJobs() {
        return terms.repeats() != null && !isOver();
    }

    /** Whether it has declarations, and would offer them if the replicas lacked them. */
    public boolean isAboutToDeclare() {
        return terms.repeats() != null && !isClosed;
    }

    public boolean hasHandlers() {
        return handlers > 0;
    }

    public boolean hasClaims() {
        return !stages.isEmpty();
    }

    /** Whether the worker is closed, and the replicas have nothing of it. */
    public boolean isOver() {
        return isClosed && !isRegistered && !isAnnouncing && stages.isEmpty();
    }
}
