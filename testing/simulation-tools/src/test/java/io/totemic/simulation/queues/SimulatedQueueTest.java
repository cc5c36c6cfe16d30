/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.TotemicClient;
import io.totemic.map.Subscription;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.queue.DeadJob;
import io.totemic.queue.Due;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.QueueSettings;
import io.totemic.queue.Redelivery;
import io.totemic.queue.ReplicatedQueue;
import io.totemic.queue.Schedule;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.PreviousRelease;
import io.totemic.spi.NodeServices;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** A queue in virtual time. Nodes 1 and 2 are applications, and node 3 is a keeper. */
@Tag("full")
@Tag("virtual")
final class SimulatedQueueTest {

    private static final Duration SOON = Duration.ofMillis(500);
    private static final Duration A_WHILE = Duration.ofSeconds(40);
    private static final QueueSettings<String> TEXTS = QueueSettings.of(String.class);

    private final List<Job<String>> delivered = new ArrayList<>();
    private SimulatedCluster cluster;
    private WorkQueue<String> first;
    private WorkQueue<String> second;

    private void start(final SimulatedCluster given) {
        cluster = given.keepOn(3).start().awaitOneRing();
        first = open(1, TEXTS);
        second = open(2, TEXTS);
        await(first.counts());
    }

    private <T> WorkQueue<T> open(final int node, final QueueSettings<T> settings) {
        return ReplicatedQueue.open(cluster.totemic(node), "it", settings);
    }

    private <T> T await(final CompletionStage<T> stage) {
        return cluster.await(stage, A_WHILE);
    }

    private String failureOf(final CompletionStage<?> call) {
        return await(call.handle((result, failure) -> String.valueOf(failure)));
    }

    private Job<String> awaitDelivery(final int number, final Duration atMost) {
        cluster.runUntil(() -> delivered.size() >= number, atMost);
        return delivered.get(number - 1);
    }

    /** Has the queue's only consumer take a job, and returns what ends its handler. */
    private CompletableFuture<Void> occupy(final WorkQueue<String> queue) {
        final CompletableFuture<Void> end = new CompletableFuture<>();
        queue.consumeAsync(1, Redelivery.DEFAULT.withAckWait(Duration.ofSeconds(30)), job -> {
            delivered.add(job);
            return end;
        });
        queue.put("id", "a");
        awaitDelivery(1, SOON);
        return end;
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepDeadJobsUntilTheyAreRetriedOrCancelled(final SimulatedCluster given) {
        start(given);
        final Subscription broken = second.consume(2, Redelivery.DEFAULT.withMaxAttempts(5), job -> {
            throw new IOException("no route");
        });
        first.put("a", "1");
        first.put("b", "2");
        cluster.runFor(Duration.ofSeconds(14));
        assertThat(await(first.counts()).dead()).isZero();
        cluster.runFor(Duration.ofSeconds(12));

        assertThat(await(first.dead("a"))).hasToString("[b, dead after 5 attempts: java.io.IOException: no route]");
        broken.close();
        second.consume(1, delivered::add);
        assertThat(List.of(await(first.cancel("b")), await(first.retry("b")), await(first.retry("a"))))
                .containsExactly(true, false, true);
        await(awaitDelivery(1, SOON).whenAcknowledged());
        assertThat(await(first.counts())).isEqualTo(new JobCounts(0, 0, 0, 0));
    }

    @SimulatedTest(seeds = 1)
    void shouldSetAsideWhatItCannotDecodeAndGoOn(final SimulatedCluster given) {
        start(given);
        second.close();
        await(open(2, QueueSettings.of(Integer.class)).put(17));
        first.put("good");
        first.consume(1, Redelivery.DEFAULT.withMaxAttempts(5), delivered::add);

        assertThat(awaitDelivery(1, SOON).value()).isEqualTo("good");
        cluster.runFor(A_WHILE);
        assertThat(await(first.dead())).singleElement().satisfies(job -> {
            assertThat(job.error()).contains("cannot be decoded");
            assertThat(job.cause()).isEqualTo(DeadJob.Cause.UNREADABLE);
        });
    }

    @SimulatedTest(seeds = 2)
    void shouldLetAHandlerFinishBeforeItsNodeLeaves(final SimulatedCluster given) {
        start(given);
        final CompletableFuture<Void> end = occupy(first);
        second.consume(1, delivered::add);

        cluster.leave(1).runFor(Duration.ofSeconds(5));
        end.complete(null);

        cluster.runUntil(() -> !cluster.view(1).isUp(), SOON.multipliedBy(4));
        assertThat(await(second.counts())).isEqualTo(new JobCounts(0, 0, 0, 0));
        assertThat(delivered).hasSize(1);
    }

    @SimulatedTest(seeds = 3)
    void shouldCountTheLossOfANodeButNoPlannedEnd(final SimulatedCluster given) {
        start(given);
        final var _ = occupy(first);
        second.consume(1, delivered::add);

        switch ((int) (cluster.seed() % 3)) {
            case 0 -> cluster.kill(1);
            case 1 -> cluster.leave(1);
            default -> first.close();
        }

        if (cluster.seed() % 3 == 0) {
            cluster.runFor(Duration.ofMinutes(1));
            assertThat(delivered).as("the job waits for its node").hasSize(1);
        }
        final Job<String> again = awaitDelivery(2, Duration.ofSeconds(25));
        assertThat(again.attempt()).isEqualTo(cluster.seed() % 3 == 0 ? 2 : 1);
        assertThat(again.token()).isGreaterThan(delivered.get(0).token());
    }

    @SimulatedTest(seeds = 4)
    void shouldCountTheLossOfAClientOrOfItsOnlyNodeButNoClosing(final SimulatedCluster given) {
        start(given);
        final SimulatedClient client = cluster.client(3);
        final var _ = occupy(client.totemic().queue("it", String.class));
        second.consume(1, delivered::add);

        switch ((int) (cluster.seed() % 4)) {
            case 0 -> client.kill();
            case 1 -> cluster.kill(3);
            case 2 -> cluster.leave(3);
            default -> client.totemic().closeAsync();
        }

        assertThat(awaitDelivery(2, Duration.ofSeconds(15)).attempt()).isEqualTo(cluster.seed() % 4 < 3 ? 2 : 1);
    }

    @SimulatedTest(seeds = 2)
    void shouldBeCreatedByAClientOfKeepersThatGoesOnAtAnotherNode(final SimulatedCluster given) {
        cluster = given.keepOn(1, 2, 3).start().awaitOneRing();
        final WorkQueue<String> queue = cluster.client().totemic().queue("it", String.class);
        queue.consume(1, delivered::add);
        await(queue.repeat("beat", "a", Schedule.every(Duration.ofSeconds(1))));
        await(awaitDelivery(1, A_WHILE).whenAcknowledged());

        cluster.kill(1);

        await(awaitDelivery(3, Duration.ofSeconds(10)).whenAcknowledged());
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepAnExtendedClaimAndTellOfItsEnd(final SimulatedCluster given) {
        start(given);
        final var _ = occupy(first);
        final Job<String> job = delivered.get(0);

        assertThat(await(job.extend(Duration.ofSeconds(50)))).isTrue();
        cluster.runFor(Duration.ofSeconds(50));
        assertThat(job.whenLost()).isNotDone();

        cluster.await(job.whenLost(), Duration.ofSeconds(3));
        assertThat(await(job.extend(SOON))).isFalse();
    }

    @SimulatedTest(seeds = 1)
    void shouldNotDriftDuringALongDelay(final SimulatedCluster given) {
        start(given);
        second.consume(4, job -> {
            if (job.value().equals("late")) {
                delivered.add(job);
            }
        });
        first.put("late", Due.after(Duration.ofMinutes(5)));

        cluster.every(Duration.ofMillis(170), () -> second.put("other", Due.after(SOON)))
                .runFor(Duration.ofMinutes(5));

        assertThat(delivered).isEmpty();
        awaitDelivery(1, Duration.ofSeconds(2));
    }

    @SimulatedTest(seeds = 2)
    void shouldRunWhatWasMissedInABlackoutOnceAndTakeANewSchedule(final SimulatedCluster given) {
        start(given);
        final Schedule daily = Schedule.cron("0 6 * * *", ZoneOffset.UTC);
        assertThat(await(first.repeat("digest", "a", daily))).isTrue();
        assertThat(await(second.repeat("digest", "a", daily))).isFalse();
        cluster.runFor(SOON).crash(1, 2, 3).wallClocks().set(Instant.parse("2030-01-04T07:00:00Z"));

        cluster.start(1, 3);
        first = open(1, TEXTS);
        first.consume(1, delivered::add);
        cluster.runFor(A_WHILE);

        assertThat(delivered).map(job -> job.due() + " " + job.skipped()).containsExactly("2030-01-01T06:00:00Z 3");
        assertThat(await(first.repeat("digest", "b", Schedule.every(Duration.ofSeconds(2)))))
                .isTrue();
        assertThat(awaitDelivery(2, Duration.ofSeconds(3)).value()).isEqualTo("b");
    }

    @SimulatedTest(seeds = 1)
    void shouldRunWhatWasMissedWithoutAConsumerOnce(final SimulatedCluster given) {
        start(given);
        await(first.repeat("beat", "a", Schedule.every(Duration.ofSeconds(10))));
        cluster.runFor(Duration.ofSeconds(42));
        assertThat(await(first.counts()).ready()).isOne();

        second.consume(1, delivered::add);
        cluster.runFor(Duration.ofSeconds(5));

        assertThat(delivered).map(Job::skipped).containsExactly(3L);
    }

    @SimulatedTest(seeds = 1)
    void shouldLetAClientWaitForAQueueThatWasClosedBefore(final SimulatedCluster given) {
        start(given);
        final TotemicClient client = cluster.client(3).totemic();
        final WorkQueue<String> queue = client.queue("it", String.class);
        final CompletableFuture<Void> end = occupy(queue);

        queue.close();
        client.queue("other", String.class);
        client.closeAsync();
        cluster.runFor(SOON);
        end.complete(null);

        await(delivered.get(0).whenAcknowledged());
    }

    @SimulatedTest(seeds = 1)
    void shouldOutliveAnExceptionThatCannotDescribeItself(final SimulatedCluster given) {
        start(given);
        first.put("a");
        first.consume(1, job -> {
            delivered.add(job);
            throw new IOException() {
                private static final long serialVersionUID = 1L;

                @Override
                public String getMessage() {
                    throw new IllegalStateException();
                }
            };
        });

        awaitDelivery(2, Duration.ofSeconds(4));
    }

    @SimulatedTest(seeds = 1)
    void shouldGoOnWithAScheduleWhoseRunsDie(final SimulatedCluster given) {
        start(given);
        first.repeat("beat", "a", Schedule.every(Duration.ofSeconds(1)));
        first.consume(1, Redelivery.DEFAULT.withMaxAttempts(1), job -> {
            delivered.add(job);
            throw new AssertionError("broken");
        });

        awaitDelivery(4, Duration.ofSeconds(5));

        assertThat(await(first.dead())).map(DeadJob::id).containsExactly(":failed:beat");
    }

    @SimulatedTest(seeds = 1)
    void shouldSayWhyItRefuses(final SimulatedCluster given) {
        start(given);
        assertThat(failureOf(first.put("x".repeat(1_100_000)))).contains("REFUSED", "1048576 bytes");
        await(first.repeat("a", "", Schedule.cron("@yearly", ZoneOffset.UTC)));
        assertThat(failureOf(first.resubmit("a", ""))).contains("REFUSED", "repeated job");
        second.close();
        assertThat(failureOf(second.put("a"))).contains("REFUSED");
        assertThat(failureOf(open(2, TEXTS.withLimitBytes(100)).put("a"))).contains("FULL", "withLimitBytes");

        cluster.kill(2, 3).runFor(Duration.ofSeconds(10));
        assertThat(failureOf(first.put("a"))).contains("NOT_QUORATE");
    }

    @SimulatedTest(seeds = 1)
    void shouldStayWithinTheSmallestBudgetAndDrainWhileItIsFull(final SimulatedCluster given) {
        given.start()
                .all()
                .forEach(node -> NodeServices.of(given.totemic(node.value()))
                        .budget()
                        .limitTo(node.value() == 3 ? 4_000_000 : 64_000_000));
        start(given);
        final String large = "x".repeat(200_000);

        assertThat(Stream.generate(() -> failureOf(first.put(large))).limit(20).toList())
                .startsWith("null")
                .last()
                .asString()
                .contains("FULL", "budget");

        second.consume(1, job -> {});
        cluster.runFor(Duration.ofSeconds(3));
        await(first.put(large));
    }

    @SimulatedTest(seeds = 1)
    void shouldEndEverywhereWhenItIsDestroyed(final SimulatedCluster given) {
        start(given);
        final CompletableFuture<Void> end = occupy(first);
        cluster.runFor(SOON).act(new Action.SlowDisk(NodeId.of(3), 600_000_000));

        final CompletionStage<?> destroyed = second.destroy();
        // While the replicas erase, they refuse this acknowledgement at once.
        cluster.runFor(Duration.ofMillis(300));
        end.complete(null);
        await(destroyed);

        cluster.await(delivered.get(0).whenLost(), SOON);
        assertThat(first.isClosed()).isTrue();
        assertThat(await(NodeServices.of(cluster.runFor(SOON).totemic(3))
                        .resources()
                        .files()
                        .names()))
                .isEmpty();
    }

    @SimulatedTest(seeds = 1)
    void shouldNotHoldUpTheRollingDeployThatIntroducesIt(final SimulatedCluster given) {
        cluster = given;
        cluster.all().forEach(node -> cluster.act(new Action.Build(node, PreviousRelease.LEVEL)));
        cluster.start().awaitOneRing();
        for (final NodeId node : cluster.all()) {
            cluster.act(new Action.Build(node, Level.CURRENT))
                    .restart(node.value())
                    .awaitOneRing();
            first = open(node.value(), TEXTS);
            first.consume(1, delivered::add);
            cluster.runUntil(() -> cluster.totemic(node.value()).replicas().areServing(), A_WHILE);
        }

        first.put("a");

        awaitDelivery(1, SOON);
    }
}
