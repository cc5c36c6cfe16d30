/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static com.example.kit.Kit.failureOf;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code synchronized} and {@code Object.wait} in virtual time. The first seed of each test shows that they replay. */
@SuppressWarnings({"FutureReturnValueIgnored", "WaitNotInLoop"}) // a thread that fails fails its test
final class MonitorsTest {

    private static final class Account {
        private long cents;

        synchronized void add() throws InterruptedException {
            final long before = cents;
            Thread.sleep(100);
            cents = before + 1;
        }
    }

    @SimulatedTest(nodes = 1, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldLetThreadsAndActorsTakeTurnsInAMonitor(final SimulatedCluster cluster) {
        final Account account = new Account();
        cluster.start();
        for (int i = 0; i < 3; i++) {
            cluster.startThread(1, "method", totemic -> account.add());
            cluster.startThread(1, "block", totemic -> {
                synchronized (account) {
                    account.add();
                    account.add();
                }
            });
            Kit.onNode(
                    cluster, context -> assertThat(catchThrowable(account::add)).isNull());
        }
        cluster.runUntil(() -> account.cents == 12, ofSeconds(2));

        assertThat(cluster.now()).isBetween(Duration.ofMillis(1_200), Duration.ofMillis(1_202));
    }

    @SimulatedTest(nodes = 1, seeds = 2)
    @SuppressWarnings("JdkObsolete") // old libraries use it
    void shouldLoadAKeyOnceInTheMapsOfTheJdk(final SimulatedCluster cluster) {
        final AtomicInteger loads = new AtomicInteger();
        final List<Map<String, Long>> caches =
                List.of(new ConcurrentHashMap<>(), Collections.synchronizedMap(new HashMap<>()), new Hashtable<>());
        Kit.run(cluster.start(), totemic -> {
            final Map<String, Long> rates =
                    totemic.map("rates", String.class, Long.class).asMap();
            for (final Map<String, Long> cache : caches) {
                final Callable<Long> request = () -> cache.computeIfAbsent("euro", key -> {
                    loads.incrementAndGet();
                    return rates.getOrDefault(key, 7L);
                });
                for (final Future<Long> answer :
                        Executors.newFixedThreadPool(3).invokeAll(Collections.nCopies(3, request))) {
                    assertThat(answer.get()).isEqualTo(7);
                }
            }
        });

        assertThat(loads).hasValue(caches.size());
    }

    @SimulatedTest(nodes = 1, seeds = 3)
    void shouldWaitAndNotify(final SimulatedCluster cluster) {
        final Queue<Integer> queue = new ArrayDeque<>();
        final List<Integer> taken = new ArrayList<>();
        cluster.start();
        for (int i = 0; i < 2; i++) {
            cluster.startThread(1, "consumer", totemic -> {
                while (true) {
                    synchronized (queue) {
                        while (queue.isEmpty()) {
                            queue.wait();
                        }
                        taken.add(queue.remove());
                    }
                }
            });
        }
        Kit.run(cluster.runFor(ofSeconds(1)), totemic -> {
            for (int i = 0; i < 4; i++) {
                synchronized (queue) {
                    queue.add(i);
                    queue.notify();
                    // The consumer is woken, but cannot have the monitor yet.
                    Thread.sleep(10);
                    assertThat(taken).hasSize(i);
                }
                Thread.sleep(10);
            }
        });

        assertThat(taken).containsExactly(0, 1, 2, 3);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldEndAWaitByItsTimeoutOrByAnInterrupt(final SimulatedCluster cluster) {
        Kit.run(cluster.start(), totemic -> {
            final Object monitor = new Object();
            final Thread self = Thread.currentThread();
            final long beganNs = System.nanoTime();
            synchronized (monitor) {
                monitor.wait(30_000);
                assertThat(Duration.ofNanos(System.nanoTime() - beganNs)).isEqualTo(ofSeconds(30));
                assertThat(self.isInterrupted()).isFalse();

                new Thread(self::interrupt).start();
                assertThatThrownBy(() -> monitor.wait()).isInstanceOf(InterruptedException.class);
                assertThat(self.isInterrupted()).isFalse();
            }
            assertThatThrownBy(() -> monitor.wait()).isInstanceOf(IllegalMonitorStateException.class);
        });
    }

    @Test
    void shouldNameThreadsThatWaitForEachOther() {
        assertThat(failureOf(cluster -> {
                    final Object monitor = new Object();
                    final Lock lock = new ReentrantLock();
                    cluster.startThread(1, "monitor first", totemic -> {
                        synchronized (monitor) {
                            Thread.sleep(1);
                            lock.lock();
                        }
                    });
                    cluster.startThread(1, "lock first", totemic -> {
                        lock.lock();
                        Thread.sleep(1);
                        synchronized (monitor) {
                            lock.unlock();
                        }
                    });
                    cluster.runFor(ofSeconds(1));
                }))
                .contains(
                        "threads wait for each other's monitors or locks",
                        "thread monitor first on node 1 waits",
                        "thread lock first on node 1 waits",
                        "MonitorsTest.java");
    }

    @Test
    void shouldRefuseAMonitorToTheTestMethod() {
        assertThat(failureOf(cluster -> {
                    final Object monitor = new Object();
                    cluster.startThread(1, "holder", totemic -> {
                        synchronized (monitor) {
                            Thread.sleep(5_000);
                        }
                    });
                    cluster.runFor(ofSeconds(1));
                    synchronized (monitor) {
                        cluster.runFor(ofSeconds(1));
                    }
                }))
                .contains(
                        "the test waits to enter a synchronized block",
                        "in which thread holder on node 1 waits",
                        "startThread");
    }

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldRefuseObjectWaitToTheTestMethod() {
        final Object monitor = new Object();
        assertThat(failureOf(cluster -> {
                    synchronized (monitor) {
                        assertThat(catchThrowable(() -> monitor.wait())).isNotNull();
                    }
                    cluster.runFor(ofMinutes(1));
                }))
                .contains("the test waits in Object.wait", "startThread");
    }
}
