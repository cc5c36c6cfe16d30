/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HangupSignalTest {

    @Test
    void shouldRunWhatWasAskedForAndLetTheProcessLive() throws Exception {
        final CountDownLatch twice = new CountDownLatch(2);
        assumeThat(new ProcessBuilder("sh", "-c", "kill -HUP $$").start().waitFor())
                .as("this JVM was not started with the signal ignored, as by nohup")
                .isNotZero();
        assertThat(HangupSignal.watch(twice::countDown)).isTrue();
        for (long before = twice.getCount(); before > 0; before--) {
            final long expected = before - 1;
            final Process kill = new ProcessBuilder(
                            "kill",
                            "-HUP",
                            String.valueOf(ProcessHandle.current().pid()))
                    .start();
            assertThat(kill.waitFor()).isZero();
            // Two signals that are pending at the same time are delivered as one.
            final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
            while (twice.getCount() > expected) {
                assertThat(System.nanoTime() - endNs).as("nanoseconds too late").isNegative();
                Thread.onSpinWait();
            }
        }
        assertThat(twice.await(10, TimeUnit.SECONDS)).isTrue();
    }
}
