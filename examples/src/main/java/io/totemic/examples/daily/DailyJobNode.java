/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.daily;

import io.totemic.Totemic;
import io.totemic.examples.ExampleSystem;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node that may write the daily report. So that there is something to see, a day lasts ten seconds. */
public final class DailyJobNode {

    private static final long DAY_MS = 10_000;
    private static final long REPORT_MS = 3_000;

    private DailyJobNode() {}

    /** Expects the number of the node. */
    public static void main(final String[] arguments) {
        final ActorSystem<Void> system = ExampleSystem.start(Behaviors.empty(), "daily", arguments[0]);
        final DailyJob job = new DailyJob(Totemic.get(system), "report", (day, token) -> {
            System.out.println("writing the report of day " + day.toEpochDay());
            return CompletableFuture.runAsync(
                    () -> System.out.println("written"),
                    CompletableFuture.delayedExecutor(REPORT_MS, TimeUnit.MILLISECONDS));
        });
        ExampleSystem.eachSecond(
                system,
                () -> ExampleSystem.showFailure(
                        job.runIfDue(LocalDate.ofEpochDay(System.currentTimeMillis() / DAY_MS))));
    }
}
