/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.event.EventRecordingLogger;
import org.slf4j.event.SubstituteLoggingEvent;
import org.slf4j.helpers.SubstituteLogger;

@Timeout(30)
final class DeferringLoggerTest {
    private final Queue<SubstituteLoggingEvent> written = new ConcurrentLinkedQueue<>();
    private final Logger target = new EventRecordingLogger(new SubstituteLogger("test", written, false), written);
    private final BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    private final LogQueue queue = new LogQueue(warnings::add);
    private final Semaphore disk = new Semaphore(0);

    private void hang() {
        final Semaphore begun = new Semaphore(0);
        queue.add(() -> {
            begun.release();
            disk.acquireUninterruptibly();
        });
        begun.acquireUninterruptibly();
    }

    @Test
    void shouldGoOnWhileTheLogHangsAndThenSayHowManyLinesAreMissing() throws InterruptedException {
        final Logger log = new DeferringLogger(target, () -> true, queue);
        final StringBuilder changing = new StringBuilder("before");
        hang();

        for (int line = 0; line < LogQueue.LINES_MAX + 7; line++) {
            log.warn("{} {}", changing, line);
        }
        changing.append(" and after");
        assertThat(written).isEmpty();

        disk.release();
        assertThat(warnings.take()).startsWith("7 lines");
        assertThat(written).hasSize(LogQueue.LINES_MAX);
        assertThat(written.element().getMessage()).isEqualTo("before 0");
    }

    @Test
    void shouldWriteTheLinesOfOtherThreadsAtOnce() {
        final Exception cause = new IllegalStateException();

        new DeferringLogger(target, () -> false, queue).error("it {}", "failed", cause);

        assertThat(written).singleElement().satisfies(line -> {
            assertThat(line.getMessage()).isEqualTo("it failed");
            assertThat(line.getThrowable()).isSameAs(cause);
        });
    }

    @Test
    void shouldWaitOnlyOnceForALogThatHangs() {
        hang();

        // A second for each would exceed the limit of this test.
        for (int i = 0; i < 100; i++) {
            queue.flush();
        }

        assertThat(disk.hasQueuedThreads()).isTrue();
        disk.release();
    }
}
