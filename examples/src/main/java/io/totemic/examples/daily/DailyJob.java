/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.daily;

import io.totemic.Totemic;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.replicated.Place;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs a job once a day on one node. A lock keeps two nodes from running it at once, and a map has the last day for
 * which it was completed. A run that fails, or whose node is lost before it is recorded, is repeated.
 */
public final class DailyJob {

    private static final MapSettings<String, LocalDate> LAST_DAYS =
            MapSettings.of(String.class, LocalDate.class).durable();

    /** What is done each day. */
    @FunctionalInterface
    public interface Work {

        /** Starts the work without blocking. The fencing token of a repeated run is greater. */
        CompletionStage<?> run(LocalDate day, Place token);
    }

    private final String name;
    private final Work work;
    private final Locks locks;
    private final ReplicatedMap<String, LocalDate> lastDays;

    /** Create it once on each node, under the same name. */
    public DailyJob(final Totemic totemic, final String name, final Work work) {
        this.name = name;
        this.work = work;
        locks = Locks.open(totemic, name);
        lastDays = ReplicatedMap.open(totemic, name, LAST_DAYS);
    }

    /** Call it on each node, for example each minute. Completes with whether this call has run the job. */
    public CompletionStage<Boolean> runIfDue(final LocalDate today) {
        // The last day only grows, so an outdated map is good enough to say no.
        if (isDone(lastDays.local().get(name), today)) {
            return CompletableFuture.completedFuture(false);
        }
        return locks.acquire(name, Mode.EXCLUSIVE, Duration.ZERO)
                .thenCompose(attempt -> attempt instanceof Locks.Held held
                        ? runUnlessDone(today, held).whenComplete((hasRun, failure) -> held.close())
                        : CompletableFuture.completedFuture(false));
    }

    private CompletionStage<Boolean> runUnlessDone(final LocalDate today, final Locks.Held held) {
        return lastDays.get(name).thenCompose(last -> {
            if (isDone(last, today) || !held.isHeld()) {
                return CompletableFuture.completedFuture(false);
            }
            return work.run(today, held.token())
                    .thenCompose(done -> lastDays.update(
                            name, day -> day.filter(today::isBefore).orElse(today)))
                    .thenApply(recorded -> true);
        });
    }

    private static boolean isDone(final Optional<Entry<LocalDate>> last, final LocalDate today) {
        return last.isPresent() && !last.get().value().isBefore(today);
    }
}
