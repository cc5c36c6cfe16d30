/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.queues;

import static io.totemic.simulation.queues.Workshop.MINUTE;
import static io.totemic.simulation.queues.Workshop.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Subscription;
import io.totemic.queue.JobSchedule;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.Schedule;
import io.totemic.queue.TypedQueue;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Repeated jobs and new kinds of jobs, while one release replaces another. */
@Tag("full")
@Tag("virtual")
final class DeployedSchedulesTest {

    private Workshop shop;

    private void open(final SimulatedCluster cluster) {
        close();
        shop = new Workshop(cluster);
    }

    @AfterEach
    void close() {
        Optional.ofNullable(shop).ifPresent(Workshop::close);
    }

    private enum OldKind {
        MAIL
    }

    private enum NewKind {
        MAIL,
        SMS
    }

    private static Schedule cron(final String expression) {
        return Schedule.cron(expression, ZoneOffset.UTC);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldMakeTheRunThatWasDueBeforeItsScheduleChanged(final SimulatedCluster cluster) {
        open(cluster);
        cluster.wallClocks().set(Instant.parse("2030-06-03T01:59:00Z"));
        final Map<String, String> released =
                new TreeMap<>(Map.of("same", "0 2 * * *", "respelled", "0 0 2 * * *", "moved", "0 3 * * *"));
        released.keySet().forEach(id -> shop.await(shop.on(1).repeat(id, "", cron("0 2 * * *"))));
        shop.await(shop.on(1).repeat("not due", "", cron("30 2 * * *")));
        released.put("not due", "0 1 * * *");
        // Either all instances are stopped for the release, or only the consumers are.
        cluster.runFor(SECOND);
        if (cluster.seed() % 2 == 0) {
            cluster.leave(1, 2, 3).runFor(Duration.ofSeconds(25));
        }
        cluster.wallClocks().set(Instant.parse("2030-06-03T02:10:00Z"));
        cluster.runFor(SECOND.multipliedBy(2)).start(1, 2, 3);

        final List<String> runs = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            final WorkQueue<String> queue = shop.on(node);
            released.forEach((id, expression) -> queue.repeat(id, "", cron(expression)));
            queue.consume(1, job -> runs.add(job.id() + " " + job.due()));
        }
        cluster.runFor(MINUTE);

        assertThat(runs)
                .containsExactlyInAnyOrder(
                        "same 2030-06-03T02:00:00Z", "respelled 2030-06-03T02:00:00Z", "moved 2030-06-03T02:00:00Z");
        assertThat(shop.await(
                        cluster.client().totemic().queue("jobs", String.class).schedules()))
                .map(job -> job.id() + " " + job.nextRun().orElseThrow())
                .containsExactly(
                        "moved 2030-06-03T03:00:00Z",
                        "not due 2030-06-04T01:00:00Z",
                        "respelled 2030-06-04T02:00:00Z",
                        "same 2030-06-04T02:00:00Z");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldMakeTheRunThatBecameDueDuringTheLastOne(final SimulatedCluster cluster) {
        open(cluster);
        cluster.wallClocks().set(Instant.parse("2030-06-03T01:59:55Z"));
        final List<Instant> runs = new ArrayList<>();
        shop.on(2).consumeAsync(1, Redelivery.RENEWING, job -> {
            runs.add(job.due());
            return shop.work(Duration.ofSeconds(80));
        });
        shop.on(1).repeat("report", "", cron("* * * * *"));
        shop.run(Duration.ofSeconds(75));

        shop.on(1).repeat("report", "", cron("0 6 * * *"));
        shop.run(MINUTE.multipliedBy(3));

        assertThat(runs).hasToString("[2030-06-03T02:00:00Z, 2030-06-03T02:01:00Z]");
        assertThat(shop.log()).contains("the schedule of job report changes from");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldWaitForANewQueueAndLeaveNewKindsOfJobsToTheNewRelease(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final var upgraded = ReplicatedQueue.open(cluster.totemic(1), "jobs", QueueSettings.of(NewKind.class));
        final CompletionStage<Boolean> declared = upgraded.repeat("nightly", NewKind.MAIL, cron("0 2 * * *"));
        upgraded.repeat("withdrawn", NewKind.MAIL, cron("0 2 * * *"));
        cluster.runFor(Duration.ofSeconds(80));
        upgraded.cancel("withdrawn");
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(declared).isNotDone();

        final List<Integer> attempts = new ArrayList<>();
        upgraded.consume(1, job -> attempts.add(job.attempt()));
        for (int node = 2; node <= 3; node++) {
            ReplicatedQueue.open(cluster.totemic(node), "jobs", QueueSettings.of(OldKind.class))
                    .consume(4, job -> {});
        }
        assertThat(cluster.await(declared, MINUTE)).isTrue();
        cluster.runFor(SECOND);
        IntStream.range(0, 30).forEach(any -> upgraded.put(NewKind.SMS));
        cluster.runFor(SECOND.multipliedBy(2));

        assertThat(attempts).hasSize(30).containsOnly(1);
        assertThat(cluster.await(upgraded.schedules(), MINUTE))
                .map(JobSchedule::id)
                .containsExactly("nightly");
    }

    private Subscription declare(final WorkQueue<String> queue, final String... idsAndExpressions) {
        final Map<String, Schedule> schedules = new TreeMap<>();
        for (int index = 0; index < idsAndExpressions.length; index += 2) {
            schedules.put(idsAndExpressions[index], cron(idsAndExpressions[index + 1]));
        }
        final Subscription consumer =
                ((TypedQueue<String>) queue).consumeDeclared(schedules, id -> id, 1, Redelivery.RENEWING, job -> {});
        shop.run(SECOND);
        return consumer;
    }

    private String schedules() {
        shop.run(SECOND);
        return shop.await(shop.on(1).schedules()).stream()
                .map(job -> job.id()
                        + job.schedule().substring("cron Z".length())
                        + (job.nextRun().isEmpty() ? " suspended" : ""))
                .collect(Collectors.joining(", "));
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldFollowTheDeclarationsThroughADeployAndItsRollback(final SimulatedCluster cluster) {
        open(cluster);
        final WorkQueue<String> queue = cluster.seed() % 2 == 0
                ? shop.on(2)
                : cluster.client().totemic().queue("jobs", String.class);
        shop.await(queue.repeat("by hand", "", cron("@yearly")));
        declare(queue, "a", "@daily", "b", "@daily").close();
        assertThat(schedules()).as("all are stopped").isEqualTo("a @daily, b @daily, by hand @yearly");

        final Subscription old = declare(queue, "a", "@daily", "b", "@daily");
        final Subscription first = declare(queue, "a", "@weekly");
        old.close();
        assertThat(schedules()).as("the deploy is done").isEqualTo("a @weekly, b @daily suspended, by hand @yearly");

        declare(queue, "a", "@daily", "b", "@daily");
        assertThat(schedules()).as("an old instance is back").isEqualTo("a @weekly, b @daily, by hand @yearly");
        first.close();
        assertThat(schedules()).as("the rollback is done").isEqualTo("a @daily, b @daily, by hand @yearly");

        declare(queue, "a", "@weekly");
        assertThat(schedules()).as("the next try has begun").startsWith("a @weekly");
    }

    /** The seed chooses between nodes and clients, and whether the other instance has jobs of its own. */
    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldMakeOneRunForThoseMissedWhileOnlyOtherInstancesRan(final SimulatedCluster cluster) {
        open(cluster);
        cluster.wallClocks().set(Instant.parse("2030-06-03T01:59:50Z"));
        final IntFunction<WorkQueue<String>> instance = node -> cluster.seed() % 2 == 0
                ? shop.on(node)
                : cluster.client().totemic().queue("jobs", String.class);
        final String[] ofWeb = cluster.seed() % 4 < 2 ? new String[0] : new String[] {"other", "@yearly"};
        final List<String> runs = new ArrayList<>();
        final Supplier<Subscription> worker = () -> ((TypedQueue<String>) instance.apply(1))
                .consumeDeclared(
                        Map.of("settle", cron("0,10,20 0 2 * * *")),
                        id -> id,
                        1,
                        Redelivery.DEFAULT,
                        job -> runs.add(job.due() + " and " + job.skipped()));
        final Subscription first = worker.get();
        final Subscription web = declare(instance.apply(2), ofWeb);
        first.close();
        shop.run(Duration.ofSeconds(45));

        web.close();
        cluster.kill(2).restart(2).awaitOneRing();
        declare(instance.apply(2), ofWeb);
        assertThat(schedules()).endsWith("settle 0,10,20 0 2 * * * suspended");
        assertThat(shop.await(shop.on(1).counts()).ready()).isZero();
        final var _ = worker.get();
        shop.run(SECOND.multipliedBy(5));

        assertThat(runs).containsExactly("2030-06-03T02:00:00Z and 2");
        assertThat(shop.log()).contains("repeated job settle is due, but no running instance declares it");
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldNotBringBackSuspendedJobsThatAreCancelled(final SimulatedCluster cluster) {
        open(cluster);
        declare(shop.on(1), "a", "@daily", "b", "@daily", "c", "@daily").close();
        declare(shop.on(2));
        declare(cluster.client().totemic().queue("jobs", String.class));

        List.of("a", "b", "c").forEach(id -> shop.await(shop.on(3).cancel(id)));

        assertThat(schedules()).isEmpty();
    }
}
