/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ClientLoopTest {
    private final ClientLoop loop = new ClientLoop("test", Executors.defaultThreadFactory());
    private volatile boolean isOver;

    private void neverPause() {
        if (!isOver) {
            loop.execute(this::neverPause);
        }
    }

    @Test
    void shouldRunTheTaskOfAnotherThreadBesideAClientThatNeverPauses() throws InterruptedException {
        final CountDownLatch served = new CountDownLatch(1);
        try {
            loop.execute(this::neverPause);
            loop.execute(served::countDown);
            assertThat(served.await(10, TimeUnit.SECONDS)).isTrue();
        } finally {
            isOver = true;
            loop.shutdown();
        }
    }
}
