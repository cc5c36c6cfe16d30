/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** An application's appender waits for a disk that hangs. */
@Timeout(60)
final class HungLogTest {
    @Test
    void shouldFormARingAndServeAllTheSame() {
        final Semaphore disk = new Semaphore(0);
        final Appender<ILoggingEvent> hung = new UnsynchronizedAppenderBase<>() {
            @Override
            protected void append(final ILoggingEvent line) {
                disk.acquireUninterruptibly();
                disk.release();
            }
        };
        hung.start();
        // The ring loop logs under the first name, and replicas under the second.
        final List<Logger> loggers = Stream.of("totemic.QUORUM", "totemic.REPLICA")
                .map(name -> (Logger) LoggerFactory.getLogger(name))
                .toList();
        loggers.forEach(logger -> {
            logger.setLevel(Level.INFO);
            logger.addAppender(hung);
        });

        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            try {
                assertThat(node.map("visits", String.class, Long.class).put("home", 1L))
                        .succeedsWithin(Duration.ofSeconds(30));
                assertThat(disk.hasQueuedThreads()).as("a line waits").isTrue();
            } finally {
                disk.release();
            }
        } finally {
            loggers.forEach(logger -> {
                logger.setLevel(null);
                logger.detachAppender(hung);
            });
        }
    }
}
