/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.failureOf;
import static com.example.kit.Kit.run;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Everyday uses of the JDK and of common libraries, which are sound and must pass. */
@SuppressWarnings("FutureReturnValueIgnored") // a thread that fails fails its test
final class EverydayCodeTest {

    private static Callable<Integer> after(final int seconds) {
        return () -> {
            Thread.sleep(1_000L * seconds);
            return seconds;
        };
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldLoadACacheOfCaffeineFromVirtualThreads(final SimulatedCluster cluster) {
        final AtomicInteger loads = new AtomicInteger();
        run(cluster.start(), totemic -> {
            final Map<String, Long> rates =
                    totemic.map("rates", String.class, Long.class).asMap();
            final LoadingCache<String, Long> cache = Caffeine.newBuilder()
                    .expireAfterWrite(ofSeconds(5))
                    .build(key -> rates.getOrDefault(key, 0L) + loads.incrementAndGet());
            for (long round = 1; round <= 2; round++) {
                try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    final Callable<Long> request = () -> cache.get("euro");
                    for (final Future<Long> answer : threads.invokeAll(Collections.nCopies(3, request))) {
                        assertThat(answer.get()).isEqualTo(round);
                    }
                }
                Thread.sleep(6_000);
            }
        });
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    void shouldRunAParallelStreamOnItsNode(final SimulatedCluster cluster) {
        assertThat(IntStream.range(0, 100).parallel().sum()).isEqualTo(4_950);
        run(cluster.start(), totemic -> {
            final Map<String, Long> sums =
                    totemic.map("sums", String.class, Long.class).asMap();
            IntStream.range(0, 10).parallel().forEach(i -> sums.merge("on " + cluster.currentNode(), 1L, Long::sum));
            assertThat(sums.get("on 1")).isEqualTo(10);
        });
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldRunATimerUntilItsNodeCrashes(final SimulatedCluster cluster) {
        final AtomicInteger ticks = new AtomicInteger();
        final TimerTask tick = new TimerTask() {
            @Override
            public void run() {
                ticks.incrementAndGet();
            }
        };
        run(cluster.start(), totemic -> new Timer().schedule(tick, 1_000, 1_000));
        cluster.runFor(ofMillis(3_500)).crash(1).runFor(ofSeconds(3));

        assertThat(ticks).hasValue(3);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldNotBlameTasksThatWereCancelled(final SimulatedCluster cluster) {
        run(cluster.start(), totemic -> {
            final ExecutorService pool = Executors.newFixedThreadPool(2);
            assertThat(pool.invokeAny(List.of(after(1), after(9)))).isEqualTo(1);
            assertThat(pool.invokeAll(List.of(after(1), after(9)), 2, TimeUnit.SECONDS))
                    .extracting(Future::isCancelled)
                    .containsExactly(false, true);
            final Future<Integer> cancelled = pool.submit(after(60));
            pool.submit(after(60));
            Thread.sleep(1_000);
            cancelled.cancel(true);
            pool.shutdownNow();
            assertThat(pool.awaitTermination(1, TimeUnit.SECONDS)).isTrue();
        });
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldSimulateTheThreadsOfTheTestMethod(final SimulatedCluster cluster) throws Exception {
        final Map<String, Long> visits = cluster.start()
                .coordinator(1)
                .map("visits", String.class, Long.class)
                .asMap();
        final ScheduledExecutorService pool = Executors.newSingleThreadScheduledExecutor();
        pool.scheduleAtFixedRate(() -> visits.merge("home", 1L, Long::sum), 1, 1, TimeUnit.SECONDS);
        cluster.runFor(ofMillis(10_500));

        assertThat(pool.submit(() -> visits.get("home")).get(1, TimeUnit.SECONDS))
                .isEqualTo(10);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    @SuppressWarnings("DirectInvocationOnMock") // the thread stands for the code under test
    void shouldLetAwaitilityAndMockitoWaitInVirtualTime(final SimulatedCluster cluster) {
        final Runnable bell = mock(Runnable.class);
        final AtomicInteger heard = new AtomicInteger();
        cluster.start().startThread(1, "ringer", totemic -> {
            Thread.sleep(3_000);
            bell.run();
        });
        cluster.startThread(1, "listener", totemic -> {
            verify(bell, timeout(5_000)).run();
            heard.incrementAndGet();
        });

        await().untilAsserted(() -> assertThat(heard).hasValue(1));
        assertThat(cluster.now()).isBetween(ofSeconds(3), ofMillis(3_200));
    }

    @Test
    void shouldRefuseAnHttpClientOnlyWhenItIsUsed() throws Exception {
        Kit.passes(cluster -> run(cluster, totemic -> HttpClient.newHttpClient().close()));

        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            final HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + own.getLocalPort()))
                    .build();
            assertThat(failureOf(cluster -> run(
                            cluster,
                            totemic ->
                                    HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.discarding()))))
                    .contains(
                            "thread main on node 1 sends a request with HttpClient", "a fake", "EverydayCodeTest.java");
        }
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldReadASerialisedClockBack(final SimulatedCluster cluster) throws Exception {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new ObjectOutputStream(bytes).writeObject((LongSupplier & Serializable) System::nanoTime);
        final Object copy = new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
        cluster.runFor(ofSeconds(2));

        assertThat(((LongSupplier) copy).getAsLong()).isEqualTo(cluster.now().toNanos());
    }
}
