/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.queue.data.ConsumerTerms;
import io.totemic.queue.data.Declaration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one node knows of the declared jobs of a queue. Such a job is <i>suspended</i> while instances run, and none of
 * them declares it. Its run is held back then, and the ticks tell for how long. No replayed rule depends on this class.
 */
public final class Suspensions {

    /** What a {@link ScheduleGuard} declares, with and without the jobs that have been suspended for too long. */
    record Wanted(List<Declaration> all, List<Declaration> unexpired) {}

    /** A run that had covered the time until {@code fromMs} was still waiting at {@code untilMs}. */
    private record Wait(long fromMs, long untilMs) {}

    /** The tick at which a run was held back may have been late by so much. */
    private static final int SPARE_TICKS = 2;

    private final Map<String, Wait> waits = new HashMap<>();
    private QueueState asked;
    private Wanted wanted;

    /** False for null. */
    static boolean isDeclared(final StoredJob job) {
        return job != null && job.repetition() != null && job.repetition().isDeclared();
    }

    public static boolean isSuspended(final QueueState state, final StoredJob job) {
        return isDeclared(job)
                && declarersIn(state).findAny().isPresent()
                && declarersIn(state)
                        .noneMatch(each -> each.terms().declarationOf(job.id()).isPresent());
    }

    private static Stream<StoredConsumer> declarersIn(final QueueState state) {
        return state.consumers().byId().values().stream()
                .filter(each -> each.terms().repeats() != null
                        && !ScheduleGuard.hasNumber(each.id().number()));
    }

    private static long ticksHeldBack(final QueueState state, final StoredJob job) {
        return job.detail() instanceof Detail.Patience patience
                ? state.tick() - (patience.untilTick() - Dispatch.PATIENCE)
                : 0;
    }

    /** The replica serves this state. */
    public void onState(final QueueState state) {
        waits.entrySet()
                .removeIf(each -> !isOf(each.getValue(), state.jobs().byId().get(each.getKey())));
        if (state.jobs().in(Phase.HELD_BACK).isEmpty()
                || declarersIn(state).findAny().isEmpty()) {
            return;
        }
        declaredIn(state).filter(job -> job.phase() == Phase.HELD_BACK).forEach(job -> {
            final long fromMs = job.repetition().coveredMs();
            final long seconds = Math.max(0, ticksHeldBack(state, job) - SPARE_TICKS);
            waits.put(job.id(), new Wait(fromMs, fromMs + 1_000 * seconds));
        });
    }

    /** No guard can declare more. */
    private static Stream<StoredJob> declaredIn(final QueueState state) {
        return state.jobs().repeatedFrom("").filter(Suspensions::isDeclared).limit(ConsumerTerms.REPEATS_MAX);
    }

    private static boolean isOf(final Wait wait, final StoredJob job) {
        return isDeclared(job) && job.repetition().coveredMs() == wait.fromMs;
    }

    /** The job, with a run that also stands for the occurrences that came while it was held back. */
    public StoredJob withMissedRuns(final StoredJob job) {
        final Wait wait = waits.get(job.id());
        return wait != null && isOf(wait, job) ? job.covering(job.dueMs(), wait.untilMs) : job;
    }

    /** All guards of this node ask for each state. */
    @SuppressWarnings("ReferenceEquality")
    Wanted wantedIn(final QueueState state) {
        if (state != asked) {
            asked = state;
            wanted = wantedOf(state);
        }
        return wanted;
    }

    private static Wanted wantedOf(final QueueState state) {
        final Map<String, List<Declaration>> latestFirst = new HashMap<>();
        declarersIn(state)
                .sorted(Comparator.comparingLong(each -> -each.conduct().since()))
                .flatMap(each -> each.terms().repeats().stream())
                .forEach(each -> latestFirst
                        .computeIfAbsent(each.id(), id -> new ArrayList<>())
                        .add(each));
        final List<Declaration> all = new ArrayList<>();
        final List<Declaration> unexpired = new ArrayList<>();
        declaredIn(state).forEach(job -> {
            final List<Declaration> live = latestFirst.getOrDefault(job.id(), List.of());
            declarationOf(job, live).ifPresent(found -> {
                all.add(found);
                if (!live.isEmpty() || ticksHeldBack(state, job) < ScheduleGuard.KEPT_TICKS) {
                    unexpired.add(found);
                }
            });
        });
        return new Wanted(all, unexpired);
    }

    /** A guard follows the instances that declare the job, or it would keep a schedule that they have given up. */
    private static Optional<Declaration> declarationOf(final StoredJob job, final List<Declaration> live) {
        final String schedule = job.repetition().schedule();
        return live.stream()
                .filter(each -> each.schedule().equals(schedule))
                .findFirst()
                .or(() -> live.stream().findFirst())
                .or(() -> Optional.of(job.value())
                        .filter(value -> value.length() <= Declaration.VALUE_BYTES_MAX)
                        .map(value -> new Declaration(job.id(), value, schedule)));
    }
}
