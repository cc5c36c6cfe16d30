/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CallbackBatchesTest {

    @Test
    void shouldRunTheCallbacksOfAStepAsOneTask() {
        final List<Runnable> tasks = new ArrayList<>();
        final List<Integer> ran = new ArrayList<>();
        final CallbackBatches batches = new CallbackBatches(tasks::add, Duration.ofMinutes(1));

        batches.beginStep();
        List.of(1, 2, 3).forEach(number -> batches.execute(() -> ran.add(number)));
        assertThat(tasks).isEmpty();
        batches.endStep();

        assertThat(tasks).hasSize(1);
        tasks.get(0).run();
        assertThat(ran).containsExactly(1, 2, 3);
    }

    @Test
    void shouldLetEachCallbackWaitForAllOthersOfItsBatch() throws InterruptedException {
        final CallbackBatches batches = new CallbackBatches(task -> new Thread(task).start(), Duration.ofMillis(1));
        for (int step = 0; step < 20; step++) {
            final Phaser all = new Phaser(8);
            final Semaphore ended = new Semaphore(0);

            batches.beginStep();
            for (int i = 0; i < 8; i++) {
                batches.execute(() -> {
                    all.arriveAndAwaitAdvance();
                    ended.release();
                });
            }
            batches.endStep();

            assertThat(ended.tryAcquire(8, 30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void shouldKeepTheInterruptOfOneCallbackFromTheNext() {
        final List<Boolean> interrupted = new ArrayList<>();
        final CallbackBatches batches = new CallbackBatches(Runnable::run, Duration.ofMinutes(1));

        batches.beginStep();
        batches.execute(() -> Thread.currentThread().interrupt());
        batches.execute(() -> interrupted.add(Thread.interrupted()));
        batches.endStep();

        assertThat(interrupted).containsExactly(false);
    }
}
