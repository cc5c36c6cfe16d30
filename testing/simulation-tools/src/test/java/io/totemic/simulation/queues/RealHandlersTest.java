/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.queues;

import static io.totemic.simulation.queues.Workshop.MINUTE;
import static io.totemic.simulation.queues.Workshop.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.map.Subscription;
import io.totemic.queue.DeadJob;
import io.totemic.queue.DoNotRetryException;
import io.totemic.queue.Job;
import io.totemic.queue.JobCounts;
import io.totemic.queue.Redelivery;
import io.totemic.queue.RetryAfterException;
import io.totemic.queue.Schedule;
import io.totemic.queue.Submission;
import io.totemic.queue.WorkQueue;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import io.totemic.spi.StateType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Handlers that are slow, fail fast, or end their process. */
@Tag("full")
@Tag("virtual")
final class RealHandlersTest {

    private Workshop shop;

    private void open(final SimulatedCluster cluster) {
        close();
        shop = new Workshop(cluster);
    }

    @AfterEach
    void close() {
        Optional.ofNullable(shop).ifPresent(Workshop::close);
    }

    private static CompletionStage<?> failure() {
        return CompletableFuture.failedFuture(new IllegalStateException("no connection to the database"));
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldGiveABrokenConsumerLittleWorkAndAllOfItsShareWhenItHasHealed(final SimulatedCluster cluster) {
        open(cluster);
        final AtomicInteger calls = new AtomicInteger();
        final AtomicBoolean isBroken = new AtomicBoolean(true);
        final WorkQueue<String> sick = cluster.seed() % 2 == 0
                ? shop.on(2)
                : cluster.client().totemic().queue("jobs", String.class);
        sick.consumeAsync(4, job -> {
            calls.incrementAndGet();
            return isBroken.get() ? failure() : shop.work(SECOND.dividedBy(2));
        });
        List.of(1, 3).forEach(node -> shop.on(node).consumeAsync(4, job -> shop.work(SECOND.dividedBy(2))));
        shop.run(SECOND);

        IntStream.range(0, 1_000).forEach(number -> shop.on(1).put("mail " + number));
        shop.run(Duration.ofSeconds(90));
        assertThat(shop.isEmpty()).isTrue();
        assertThat(calls.getAndSet(0)).isBetween(4, 30);

        isBroken.set(false);
        IntStream.range(0, 300).forEach(number -> shop.on(1).put("later " + number));
        shop.run(Duration.ofSeconds(20));
        assertThat(calls.get()).isGreaterThan(80);
    }

    /** Only a success tells bad jobs from an outage. */
    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepABacklogOfBadJobsUntilOthersSucceedAndThenComeToAnEnd(final SimulatedCluster cluster) {
        open(cluster);
        List.of(1, 2, 3)
                .forEach(node -> shop.on(node)
                        .consumeAsync(
                                2,
                                Redelivery.DEFAULT.withMaxAttempts(5),
                                job -> job.value().startsWith("bad")
                                        ? failure()
                                        : CompletableFuture.completedFuture(null)));
        IntStream.range(0, 300).forEach(number -> shop.on(1).put("bad " + number));

        shop.run(Duration.ofSeconds(35));
        assertThat(shop.await(shop.on(1).counts()).dead()).isZero();

        for (int second = 0; second < 90; second++) {
            shop.on(1).put("good " + second);
            shop.run(SECOND);
        }
        assertThat(shop.await(shop.on(1).counts())).isEqualTo(new JobCounts(0, 0, 0, 300));
        assertThat(shop.log()).contains("is dead after attempt 5", "further jobs have died");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldSpareTheJobsThatRunBesideOneThatEndsItsProcess(final SimulatedCluster cluster) {
        open(cluster);
        List.of("fatal", "first", "second", "third")
                .forEach(id -> shop.await(shop.on(1).put(id, "")));

        for (int loss = 0; loss < 5; loss++) {
            final SimulatedClient instance = cluster.client();
            final CompletableFuture<Void> end = new CompletableFuture<>();
            instance.totemic().queue("jobs", String.class).consumeAsync(4, Redelivery.RENEWING, job -> {
                if (job.id().equals("fatal")) {
                    final var _ = shop.work(SECOND).thenRun(() -> end.complete(null));
                    return new CompletableFuture<>();
                }
                return shop.work(SECOND.multipliedBy(5));
            });
            for (int second = 0; !end.isDone(); second++) {
                assertThat(second).as("the seconds until the fatal job runs").isLessThan(60);
                shop.run(SECOND);
            }
            instance.kill();
            shop.run(Duration.ofSeconds(30));
        }
        shop.on(1).consume(1, job -> {});
        shop.run(SECOND.multipliedBy(5));

        assertThat(shop.dead()).extracting(DeadJob::id).containsExactly("fatal");
        assertThat(shop.dead().get(0).cause()).isEqualTo(DeadJob.Cause.LOST);
        assertThat(shop.await(shop.on(1).counts())).isEqualTo(new JobCounts(0, 0, 0, 1));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldKeepTheLastAttemptForAConsumerThatIsBusy(final SimulatedCluster cluster) {
        open(cluster);
        shop.on(1)
                .consumeAsync(1, Redelivery.RENEWING, job -> shop.work(job.id().equals("long") ? MINUTE : SECOND));
        shop.await(shop.on(1).put("long", ""));
        shop.run(SECOND);
        shop.on(2).consumeAsync(1, Redelivery.DEFAULT.withMaxAttempts(2), job -> failure());
        shop.on(1).put("good", "");

        shop.run(MINUTE.plusSeconds(5));

        assertThat(shop.isEmpty()).isTrue();
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldRunANightlyJobOfFiveMinutesOnce(final SimulatedCluster cluster) {
        open(cluster);
        cluster.wallClocks().set(Instant.parse("2030-06-03T01:59:50Z"));
        final List<Job<String>> runs = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            final WorkQueue<String> queue = cluster.seed() % 2 == 0
                    ? shop.on(node)
                    : cluster.client().totemic().queue("jobs", String.class);
            queue.consumeAsync(4, Redelivery.RENEWING, job -> {
                runs.add(job);
                return shop.work(Duration.ofMinutes(5));
            });
        }
        shop.await(shop.on(1).repeat("nightly", "", Schedule.cron("0 2 * * *", ZoneOffset.UTC)));

        shop.run(Duration.ofMinutes(6));

        assertThat(runs)
                .singleElement()
                .satisfies(run -> assertThat(run.whenAcknowledged()).isCompleted());
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldCountALateSuccessAndBeginNoJobThatItStillRuns(final SimulatedCluster cluster) {
        open(cluster);
        final AtomicInteger runs = new AtomicInteger();
        final WorkQueue<String> queue = cluster.seed() % 2 == 0
                ? shop.on(2)
                : cluster.client().totemic().queue("jobs", String.class);
        final Redelivery timed = Redelivery.DEFAULT.withAckWait(Duration.ofSeconds(30));
        queue.consumeAsync(4, timed.withMaxAttempts(cluster.seed() % 4 < 2 ? 1 : 5), job -> {
            runs.incrementAndGet();
            return shop.work(Duration.ofSeconds(70));
        });
        shop.on(1).put("slow", "");

        shop.run(Duration.ofSeconds(75));

        assertThat(runs).hasValue(1);
        assertThat(shop.isEmpty()).isTrue();
        assertThat(shop.log()).contains("the claim of job slow has run out", "time limit");
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLetAHungHandlerTakeOneSlotOfEachConsumerAtMost(final SimulatedCluster cluster) {
        open(cluster);
        shop.on(2)
                .consumeAsync(
                        2,
                        Redelivery.RENEWING.withRenewal(SECOND),
                        job -> job.id().equals("hangs") ? new CompletableFuture<>() : shop.work(Duration.ZERO));
        shop.on(1).put("hangs", "");
        shop.run(Duration.ofSeconds(20));

        shop.on(1).put("good", "");
        shop.run(SECOND);

        assertThat(shop.await(shop.on(1).counts())).isEqualTo(new JobCounts(0, 1, 0, 0));
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotRunAJobBesideItselfAfterACut(final SimulatedCluster cluster) {
        open(cluster);
        final List<Duration> starts = new ArrayList<>();
        shop.on(2).consumeAsync(4, Redelivery.RENEWING, job -> {
            starts.add(cluster.now());
            return shop.work(MINUTE);
        });
        shop.on(1).put("slow", "");
        shop.run(SECOND);
        cluster.partition(SimulatedCluster.nodes(2), SimulatedCluster.nodes(1, 3))
                .runFor(Duration.ofSeconds(10))
                .heal();

        shop.run(MINUTE);

        assertThat(starts).hasSize(2);
        assertThat(starts.get(1).minus(starts.get(0))).isGreaterThanOrEqualTo(MINUTE);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    void shouldCountWorkThatWasDoneDuringACutUnlessTheHandlerGaveUp(final SimulatedCluster cluster) {
        open(cluster);
        final boolean givesUp = cluster.seed() % 2 == 0;
        final AtomicInteger runs = new AtomicInteger();
        shop.on(2)
                .consumeAsync(
                        4,
                        Redelivery.RENEWING,
                        job -> shop.work(SECOND.multipliedBy(runs.incrementAndGet() == 1 ? 10 : 0))
                                .thenCompose(done -> givesUp
                                        ? job.extend(MINUTE).exceptionally(notDone -> false)
                                        : CompletableFuture.completedFuture(true)));
        shop.on(1).put("slow", "");
        shop.run(SECOND);
        cluster.partition(SimulatedCluster.nodes(2), SimulatedCluster.nodes(1, 3));
        shop.run(Duration.ofSeconds(15));

        cluster.heal();
        shop.run(Duration.ofSeconds(15));

        assertThat(shop.isEmpty()).isTrue();
        assertThat(runs).hasValue(givesUp ? 2 : 1);
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldNotKeepLastAttemptsForEverForAConsumerThatHangs(final SimulatedCluster cluster) {
        open(cluster);
        shop.on(1).consumeAsync(1, Redelivery.RENEWING, job -> new CompletableFuture<>());
        shop.await(shop.on(1).put("hangs", ""));
        shop.run(SECOND);
        shop.on(2)
                .consumeAsync(
                        1,
                        Redelivery.RENEWING.withMaxAttempts(2),
                        job -> job.attempt() == 1 && job.value().equals("flaky")
                                ? failure()
                                : CompletableFuture.completedFuture(null));
        IntStream.range(0, 60).forEach(number -> shop.on(1).put(number % 2 == 0 ? "flaky" : "good"));

        shop.run(Duration.ofSeconds(310));

        assertThat(shop.await(shop.on(1).counts())).isEqualTo(new JobCounts(0, 0, 1, 0));
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldKeepTheMajorityAndTheGoodJobsBesideAJobThatEndsItsNode(final SimulatedCluster cluster) {
        open(cluster);
        final Deque<Integer> dying = new ArrayDeque<>();
        final IntConsumer consume = node -> shop.on(node).consumeAsync(4, job -> {
            if (!job.id().equals("fatal")) {
                return shop.work(Duration.ofSeconds(5));
            }
            return shop.work(SECOND.dividedBy(2)).thenCompose(begun -> {
                dying.add(node);
                return new CompletableFuture<>();
            });
        });
        IntStream.rangeClosed(1, 3).forEach(consume);
        shop.run(SECOND);
        shop.on(1).put("fatal", "");
        IntStream.range(0, 100).forEach(number -> shop.on(1).put("good " + number, ""));

        for (int tenth = 0; tenth < 1_600; tenth++) {
            shop.run(SECOND.dividedBy(10));
            while (!dying.isEmpty()) {
                final int node = dying.remove();
                cluster.kill(node);
                final var _ = shop.work(Duration.ofSeconds(20)).thenRun(() -> {
                    cluster.restart(node);
                    consume.accept(node);
                });
            }
            assertThat(cluster.up().size()).isGreaterThanOrEqualTo(2);
        }

        assertThat(shop.dead()).map(job -> job.id() + " " + job.cause()).containsExactly("fatal LOST");
        assertThat(shop.await(shop.on(1).counts())).isEqualTo(new JobCounts(0, 0, 0, 1));
        assertThat(shop.log()).contains("job fatal has lost an attempt, because node");
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldObeyWhatAHandlerSaysAndRemoveDeadJobsInTime(final SimulatedCluster cluster) {
        open(cluster);
        cluster.wallClocks().skew(1 + (int) (cluster.seed() % 3), Duration.ofDays(-2));
        final WorkQueue<String> queue = cluster.seed() % 2 == 0
                ? shop.on(2)
                : cluster.client().totemic().queue("jobs", String.class);
        final List<Duration> attempts = new ArrayList<>();
        queue.consume(1, Redelivery.RENEWING.withDeadJobsKeptFor(Duration.ofDays(1)), job -> {
            attempts.add(cluster.now());
            throw new IOException(
                    job.attempt() == 1
                            ? new RetryAfterException(Duration.ofSeconds(20), "too many requests")
                            : new DoNotRetryException("no such address"));
        });
        queue.put("mail", "hello");

        shop.run(Duration.ofSeconds(25));
        assertThat(attempts).hasSize(2);
        assertThat(attempts.get(1).minus(attempts.get(0))).isBetween(Duration.ofSeconds(20), Duration.ofSeconds(23));
        final DeadJob<String> dead = shop.await(queue.dead()).get(0);
        assertThat(dead.diedAt().orElseThrow())
                .isBetween(
                        cluster.wallClocks().now().minusSeconds(6),
                        cluster.wallClocks().now());
        assertThat(new ObjectMapper().valueToTree(dead).toString())
                .contains("\"value\":\"hello\"", "\"cause\":\"REJECTED\"", "no such address", "\"diedAt\":\"20")
                .doesNotContain("codec");

        cluster.wallClocks()
                .set(dead.diedAt().orElseThrow().plus(Duration.ofDays(1)).minusSeconds(10));
        shop.run(Duration.ofSeconds(8));
        assertThat(shop.dead()).hasSize(1);
        shop.run(Duration.ofSeconds(4));
        assertThat(shop.isEmpty()).isTrue();
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldSayWhatHasAnIdAndRunItOnceMore(final SimulatedCluster cluster) {
        open(cluster);
        final WorkQueue<String> queue = cluster.seed() % 2 == 0
                ? shop.on(2)
                : cluster.client().totemic().queue("jobs", String.class);
        final List<String> values = new ArrayList<>();
        final List<Submission> found = new ArrayList<>();
        found.add(shop.await(queue.submit("sync", "a")));
        found.add(shop.await(queue.submit("sync", "b")));
        found.add(shop.await(queue.resubmit("sync", "c")));
        final Subscription consumer = queue.consumeAsync(4, job -> {
            values.add(job.id() + " " + job.value());
            return job.value().equals("f")
                    ? CompletableFuture.failedFuture(new DoNotRetryException(""))
                    : shop.work(SECOND.multipliedBy(3));
        });
        shop.run(SECOND);
        found.add(shop.await(queue.submit("sync", "d")));
        found.add(shop.await(queue.resubmit("sync", "e")));
        found.add(shop.await(queue.resubmit("sync", "f")));
        assertThat(values).containsExactly("sync c");
        shop.run(SECOND.multipliedBy(3));
        found.add(shop.await(queue.resubmit("sync", "h")));
        shop.run(SECOND);

        assertThat(found).hasToString("[ADDED, WAITING, WAITING, RUNNING, RUNNING, RUNNING, DEAD]");
        assertThat(values).containsExactly("sync c", "sync f", "sync h");
        final CompletionStage<Void> drained = consumer.closeAsync();
        assertThat(drained).isNotDone();
        shop.run(SECOND.multipliedBy(3));
        assertThat(drained).isCompleted();
        assertThat(shop.isEmpty()).isTrue();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldLogAQueueWithoutAConsumerAndALateSchedule(final SimulatedCluster cluster) {
        open(cluster);
        shop.await(shop.on(1).repeat("beat", "", Schedule.every(SECOND)));
        shop.run(Duration.ofSeconds(95));

        assertThat(shop.log()).contains("ready, but it has no consumer", "repeated job beat is late");
        assertThat(NodeServices.of(cluster.totemic(2)).resources().warnings())
                .map(StateType.Warning::sentence)
                .containsExactly(
                        "queue jobs has 1 ready job and no consumer",
                        "queue jobs has 1 late schedule; see totemic data jobs jobs");
        shop.on(1).consume(1, job -> {});
        shop.run(SECOND);
        assertThat(NodeServices.of(cluster.totemic(2)).resources().warnings()).isEmpty();
    }

    @SimulatedTest(nodes = 3, seeds = 1)
    void shouldCountAConsumerWhoseHandlersAllHangAsNone(final SimulatedCluster cluster) {
        open(cluster);
        shop.on(1).consumeAsync(1, Redelivery.DEFAULT.withAckWait(MINUTE), job -> shop.work(MINUTE.multipliedBy(3)));
        shop.on(1).put("hangs", "");
        shop.on(1).put("waits", "");
        shop.run(Duration.ofSeconds(50));
        assertThat(NodeServices.of(cluster.totemic(2)).resources().warnings()).isEmpty();

        shop.run(Duration.ofSeconds(50));
        assertThat(NodeServices.of(cluster.totemic(2)).resources().warnings())
                .map(StateType.Warning::sentence)
                .anyMatch(sentence -> sentence.matches("queue jobs has \\d ready jobs? and no consumer"));
    }
}
