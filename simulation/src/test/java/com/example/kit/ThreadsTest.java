/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.passes;
import static com.example.kit.Kit.run;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.totemic.lock.Election;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.BlockingCode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Blocking code in virtual time. */
@SuppressWarnings("FutureReturnValueIgnored") // a thread that fails fails its test
final class ThreadsTest {

    private static final ExecutorService STATIC_POOL = Executors.newCachedThreadPool();
    private static final Random STATIC_RANDOM = new Random();

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldWaitInVirtualTime(final SimulatedCluster cluster) {
        cluster.wallClocks().skew(1, ofSeconds(7));
        run(cluster.start(), totemic -> {
            final long beganNs = System.nanoTime();
            Thread.sleep(1_000);
            TimeUnit.SECONDS.sleep(2);
            assertThat(new LinkedBlockingQueue<String>().poll(3, TimeUnit.SECONDS))
                    .isNull();
            assertThatThrownBy(() -> new CompletableFuture<String>().get(4, TimeUnit.SECONDS))
                    .isInstanceOf(TimeoutException.class);
            assertThat(new CompletableFuture<String>()
                            .completeOnTimeout("late", 5, TimeUnit.SECONDS)
                            .join())
                    .isEqualTo("late");
            assertThatThrownBy(() -> new CompletableFuture<String>()
                            .orTimeout(6, TimeUnit.SECONDS)
                            .join())
                    .hasCauseInstanceOf(TimeoutException.class);

            assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isEqualTo(ofSeconds(21));
            assertThat(Instant.now()).isEqualTo("2030-01-01T00:00:28Z");
            assertThat(System.currentTimeMillis()).isEqualTo(Instant.now().toEpochMilli());
        });
    }

    @SimulatedTest(nodes = 1, seeds = 3)
    void shouldInterruptAndJoinThreads(final SimulatedCluster cluster) {
        run(cluster.start(), totemic -> {
            final AtomicBoolean wasInterrupted = new AtomicBoolean();
            totemic.lock("report").lock();
            final Thread rival = new Thread(() -> wasInterrupted.set(
                    catchThrowable(totemic.lock("report")::lockInterruptibly) instanceof InterruptedException));
            rival.start();
            rival.join(1_000);
            assertThat(rival.isAlive()).isTrue();

            rival.interrupt();
            rival.join();
            assertThat(wasInterrupted).isTrue();
            assertThat(rival.isAlive()).isFalse();
        });
    }

    @SimulatedTest(seeds = 2)
    void shouldRunHandlersThatBlockSideBySide(final SimulatedCluster cluster) {
        cluster.start().startThreadOnEach("main", totemic -> totemic.map("done", String.class, Long.class));
        cluster.startThreadOnEach(
                "worker",
                totemic -> totemic.queue("jobs", String.class).consume(2, job -> {
                    Thread.sleep(10_000);
                    totemic.map("done", String.class, Long.class).asMap().merge(job.value(), 1L, Long::sum);
                }));
        run(cluster.runFor(ofSeconds(2)), totemic -> {
            for (int i = 0; i < 6; i++) {
                totemic.queue("jobs", String.class).putAndWait("mail");
            }
        });
        cluster.runFor(ofSeconds(11));

        assertThat(cluster.coordinator(2)
                        .map("done", String.class, Long.class)
                        .asMap()
                        .get("mail"))
                .isEqualTo(6);
    }

    @SimulatedTest(seeds = 2)
    void shouldLetTheTestMethodBlock(final SimulatedCluster cluster) {
        final FencedLock lock = cluster.start().coordinator(3).lock("report");
        lock.lock();
        cluster.partition(nodes(1, 2), nodes(3));
        cluster.coordinator(1).lock("report").lock();

        assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldStopBetweenTwoCallsThatDoNotWait(final SimulatedCluster cluster) {
        final List<Boolean> answers = new ArrayList<>();
        final Election election = cluster.start().coordinator(1).election("billing");
        cluster.runUntil(election::isLeader, ofSeconds(10)).startThread(1, "main", totemic -> {
            for (int i = 0; i < 3; i++) {
                answers.add(election.isLeader());
            }
        });

        cluster.runToCall(1, 2, ofSeconds(1)).crash(1).runFor(ofSeconds(1));

        assertThat(answers).containsExactly(true);
        assertThat(cluster.timeline())
                .anyMatch(line -> line.contains("has just returned from isLeader, called at ThreadsTest.java:"));
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldLetTimePassWhileAThreadPolls(final SimulatedCluster cluster) {
        run(cluster.start(), totemic -> {
            final Election election = totemic.election("billing");
            while (!election.isLeader()) {
                Thread.onSpinWait();
            }
        });

        assertThat(cluster.timeline()).anyMatch(line -> line.contains("node 1    holds election billing"));
    }

    @Test
    void shouldLetTheSeedChooseTheThreadAndTheNumbers() {
        final Map<Long, Set<String>> orders = new HashMap<>();
        final Map<Long, Set<String>> numbers = new HashMap<>();
        final Consumer<SimulatedCluster> test = cluster -> {
            final StringBuilder order = new StringBuilder();
            cluster.start();
            for (final String name : List.of("a", "b", "c", "d")) {
                cluster.startThread(1, name, totemic -> order.append(name));
            }
            run(
                    cluster,
                    totemic -> numbers.computeIfAbsent(cluster.seed(), seed -> new HashSet<>())
                            .add(List.of(
                                            UUID.randomUUID(),
                                            Math.random(),
                                            STATIC_RANDOM.nextLong(),
                                            new Random().nextInt(),
                                            ThreadLocalRandom.current().nextInt(),
                                            new SplittableRandom().nextLong(),
                                            new SecureRandom().nextLong(),
                                            new Random(42).nextInt())
                                    .toString()));
            cluster.runFor(ofMillis(1));
            orders.computeIfAbsent(cluster.seed(), seed -> new HashSet<>()).add(order.toString());
        };
        Seeds.ofNodes(1).count(4).check(test);
        Seeds.ofNodes(1).from(3).count(2).check(test);

        assertThat(orders.values()).allMatch(ofSeed -> ofSeed.size() == 1);
        assertThat(Set.copyOf(orders.values())).hasSizeGreaterThan(1);
        assertThat(numbers.values()).allMatch(ofSeed -> ofSeed.size() == 1).doesNotHaveDuplicates();
        assertThat(numbers.get(1L).toString())
                .as("a generator with a seed keeps it")
                .contains(new Random(42).nextInt() + "]");
    }

    @Test
    void shouldLeaveOtherThreadsInRealTime() throws Exception {
        passes(cluster -> cluster.runFor(ofSeconds(1)));

        final long beganNs = System.nanoTime();
        assertThat(CompletableFuture.supplyAsync(
                                Instant::now, CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS))
                        .get())
                .isBetween(Files.getLastModifiedTime(Path.of("pom.xml")).toInstant(), Instant.now());
        assertThat(System.nanoTime() - beganNs).isGreaterThanOrEqualTo(20_000_000);
    }

    @Test
    void shouldEndItsThreadsWithTheTest() throws InterruptedException {
        final List<Thread> threads = new ArrayList<>();
        passes(cluster -> run(cluster, totemic -> {
            threads.add(Thread.currentThread());
            Executors.newFixedThreadPool(1)
                    .submit(() -> threads.add(Thread.currentThread()))
                    .get();
        }));

        assertThat(threads).hasSize(4);
        for (final Thread thread : threads) {
            thread.join(10_000);
            assertThat(thread.isAlive()).isFalse();
        }
    }

    private static String failureOfThread(final BlockingCode code) {
        return failureOf(cluster -> {
            cluster.startThread(1, "main", code);
            cluster.runFor(ofSeconds(1));
        });
    }

    @Test
    void shouldFailAThreadThatWaitsForEver() {
        assertThat(failureOfThread(totemic -> new CountDownLatch(1).await()))
                .contains(
                        "thread main on node 1 waits for something that nothing",
                        "CountDownLatch.await",
                        "ThreadsTest.java");
    }

    @Test
    @Tag("full")
    void shouldFailAThreadThatWaitsInRealTime() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(failureOfThread(totemic -> socket.accept()))
                    .contains("thread main on node 1 waits for something that is not simulated", "ServerSocket.accept");
        }
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldNameTheCallInWhichTheTestMethodIsStuck() {
        assertThat(failureOf(cluster -> {
                    run(cluster, totemic -> totemic.lock("stock").lock());
                    cluster.coordinator(1).lock("stock").lock();
                }))
                .containsPattern("has not returned in 10 minutes:(?s).*\\.lock\\(.*ThreadsTest.java");
    }

    @Test
    void shouldRefuseWhatItCannotModel() {
        assertThat(failureOfThread(totemic -> STATIC_POOL.execute(() -> {})))
                .contains("uses a thread pool that is static", "ThreadsTest.java");
        assertThat(failureOf(cluster -> STATIC_POOL.execute(() -> {}))).contains("older than the run", "startThread");
        assertThat(failureOf(cluster -> {
                    final ExecutorService ofTest = Executors.newCachedThreadPool();
                    run(cluster, totemic -> ofTest.execute(() -> {}));
                }))
                .contains("or that the test has created");
        assertThat(failureOfThread(totemic -> Executors.newWorkStealingPool().submit(() -> 1)))
                .contains("a ForkJoinPool of its own", "newFixedThreadPool");
        assertThat(failureOf(cluster -> cluster.openOnEach(node -> new CompletableFuture<String>().join())))
                .contains("blocks where it must not");
        assertThat(failureOf(cluster -> run(cluster, totemic -> cluster.runFor(ofSeconds(1)))))
                .contains("only the test method can run the cluster");
    }
}
