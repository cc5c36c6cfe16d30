/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ChainingExecutorTest {

    private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
    private ChainingExecutor executor;

    private void start(final int threads) {
        executor = new ChainingExecutor(new ForkJoinPool(
                threads,
                ForkJoinPool.defaultForkJoinWorkerThreadFactory,
                (thread, failure) -> seen.add("failed"),
                true));
    }

    @AfterEach
    void stop() {
        executor.shutdown();
    }

    @Test
    void shouldRunWhatATaskSubmitsAfterItOnItsThread() throws InterruptedException {
        start(2);
        executor.execute(() -> {
            final Thread first = Thread.currentThread();
            executor.execute(() -> seen.add(Thread.currentThread().equals(first)));
            seen.add("first");
        });

        assertThat(List.of(seen.take(), seen.take())).containsExactly("first", true);
    }

    @Test
    void shouldRunAnotherChainWhileOneIsBusy() throws InterruptedException {
        start(2);
        final Semaphore other = new Semaphore(0);
        executor.execute(() -> {
            other.acquireUninterruptibly();
            seen.add("released");
        });
        executor.execute(other::release);

        assertThat(seen.take()).isEqualTo("released");
    }

    @Test
    void shouldNotLetAnEndlessChainKeepTheOnlyThread() throws InterruptedException {
        start(1);
        executor.execute(this::repeat);
        executor.execute(() -> seen.add("other"));

        assertThat(seen.take()).isEqualTo("other");
    }

    private void repeat() {
        if (!executor.isShutdown()) {
            executor.execute(this::repeat);
        }
    }

    @Test
    void shouldRunTheRestOfAChainAfterAFailure() throws InterruptedException {
        start(2);
        executor.execute(() -> {
            executor.execute(() -> seen.add("rest"));
            throw new IllegalStateException("planted");
        });

        assertThat(List.of(seen.take(), seen.take())).containsExactlyInAnyOrder("rest", "failed");
    }
}
