/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(30)
final class ThreadStarterTest {

    @Test
    void shouldNotKeepItsCallerWaitingForAPoolThatStartsAThread() {
        final ThreadStarter starter = new ThreadStarter("starter");
        final CompletableFuture<Void> started = new CompletableFuture<>();
        final CompletableFuture<Void> run = new CompletableFuture<>();

        starter.pass(() -> run.complete(null), task -> {
            started.join();
            task.run();
        });

        assertThat(run).isNotDone();
        started.complete(null);
        assertThat(run).succeedsWithin(Duration.ofSeconds(20));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRunEachTaskOnceWhenThreadsAreGrantedAgain(final boolean isOwnThreadRefused) throws InterruptedException {
        final AtomicBoolean isShort = new AtomicBoolean(true);
        final Semaphore refusals = new Semaphore(0);
        final Executor pool = task -> {
            if (isShort.get()) {
                refusals.release();
                throw new OutOfMemoryError("unable to create native thread");
            }
            task.run();
        };
        final ThreadStarter starter = isOwnThreadRefused ? new ThreadStarter(pool) : new ThreadStarter("starter");
        final List<Integer> run = new CopyOnWriteArrayList<>();
        final CompletableFuture<Void> last = new CompletableFuture<>();

        starter.pass(() -> run.add(1), pool);
        starter.execute(() -> run.add(2), pool);
        refusals.acquire(4);
        assertThat(starter.isRefused()).isTrue();
        isShort.set(false);
        starter.pass(() -> last.complete(null), pool);

        assertThat(last).succeedsWithin(Duration.ofSeconds(20));
        assertThat(run).containsExactly(1, 2);
    }
}
