/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.group.GroupMember;
import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import io.totemic.queue.data.RetryPolicy;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the repeated jobs of instances that are away. {@link Declarations} removes a job as soon as consumers declare
 * jobs, and none declares that one. So each node or guest that declares jobs has one more consumer, without slots,
 * which declares them all. It comes before the others, and goes after them or with them.
 *
 * <p>Source: {@code docs/decisions/0167-jobs-are-patient.md}.
 */
public final class ScheduleGuard {

    /** Beyond the numbers of clients, and of the consumers of a node. */
    static final long NUMBER = Long.MAX_VALUE - 1;

    /** A guard lets a job go when its run has waited for so many ticks. */
    static final long KEPT_TICKS = 7 * 24 * 3_600;

    /** After a long stop of all instances, the one that declares the job may start later than this one. */
    static final long GRACE_TICKS = 3_600;

    private final Suspensions suspensions;
    private final Consumer<QueueCommand> announce;
    private boolean isAnnouncing;

    /** Null while no guard is needed. */
    private Long firstTick;

    /** {@code announce} sends a command, and calls {@link #onAnnounced} whatever becomes of it. */
    public ScheduleGuard(final Suspensions suspensions, final Consumer<QueueCommand> announce) {
        this.suspensions = suspensions;
        this.announce = announce;
    }

    public static boolean hasNumber(final long number) {
        return number == NUMBER;
    }

    /**
     * The replica serves this state.
     *
     * @param isNeeded whether the member has a consumer that declares jobs, or is about to
     * @return whether such a consumer may make its first offer
     */
    public boolean onState(final QueueState state, final GroupMember self, final boolean isNeeded) {
        final StoredConsumer stored = state.consumers().byId().get(new ConsumerId(self, NUMBER));
        if (!isNeeded) {
            firstTick = null;
            if (stored != null) {
                send(new QueueCommand.Withdraw(NUMBER));
            }
            return true;
        }
        firstTick = firstTick == null ? state.tick() : Math.min(firstTick, state.tick());
        final Suspensions.Wanted wanted = suspensions.wantedIn(state);
        final List<Declaration> jobs = state.tick() - firstTick < GRACE_TICKS ? wanted.all() : wanted.unexpired();
        final boolean isInPlace = stored != null && suits(stored.terms().repeats(), jobs, state);
        if (!isInPlace) {
            // The offer of a client does not wake the jobs of a lost node.
            final ConsumerTerms ofClient = new ConsumerTerms(RetryPolicy.DEFAULT, jobs, true);
            send(new QueueCommand.Offer(NUMBER, 0, 0, false, ofClient, List.of()));
        }
        return isInPlace;
    }

    /** A cancelled job is no reason for an offer, which could bring back another one that is cancelled meanwhile. */
    private static boolean suits(
            final List<Declaration> stored, final List<Declaration> wanted, final QueueState state) {
        return stored != null
                && (stored.equals(wanted)
                        || stored.stream()
                                .filter(each -> Suspensions.isDeclared(
                                        state.jobs().byId().get(each.id())))
                                .toList()
                                .equals(wanted));
    }

    private void send(final QueueCommand command) {
        if (!isAnnouncing) {
            isAnnouncing = true;
            announce.accept(command);
        }
    }

    public void onAnnounced() {
        isAnnouncing = false;
    }
}
