/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which logrotate(8) moves a log file away. */
class LogfileAppenderTest {

    private final LoggerContext context = new LoggerContext();
    private long nowNs = Long.MAX_VALUE;
    private Path file;
    private Path rotated;
    private LogfileAppender appender;

    @BeforeEach
    void open(@TempDir final Path directory) {
        context.setMDCAdapter(new LogbackMDCAdapter());
        file = directory.resolve("node.log");
        rotated = directory.resolve("node.log.1");
        appender = new LogfileAppender(file, () -> nowNs);
        final PatternLayout layout = new PatternLayout();
        layout.setContext(context);
        layout.setPattern("%msg ");
        layout.start();
        final LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setLayout(layout);
        encoder.start();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.start();
    }

    @AfterEach
    void close() {
        appender.stop();
    }

    private void log(final String text) {
        appender.doAppend(new LoggingEvent("here", context.getLogger("x"), Level.INFO, text, null, new Object[0]));
    }

    @Test
    void shouldFollowTheNameWithinASecond() throws Exception {
        log("a");
        Files.move(file, rotated);
        Files.createFile(file);
        log("b");
        nowNs += TimeUnit.SECONDS.toNanos(1) + 1;
        log("c");

        assertThat(rotated).content().isEqualTo("a b ");
        assertThat(file).content().isEqualTo("c ");
    }

    @Test
    void shouldMakeAFileThatNobodyMade() throws Exception {
        log("a");
        Files.move(file, rotated);
        appender.reopen();
        log("b");

        assertThat(file).content().isEqualTo("b ");
    }

    @Test
    void shouldGoOnWhereItWroteWhenTheNameCannotBeOpened() throws Exception {
        log("a");
        Files.move(file, rotated);
        Files.createDirectory(file);
        appender.reopen();
        log("b");

        assertThat(rotated).content().isEqualTo("a b ");
    }

    @Test
    void shouldWriteAtTheBeginningOfAFileThatWasTruncated() throws Exception {
        log("a");
        Files.copy(file, rotated);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(0);
        }
        log("b");

        assertThat(file).content().isEqualTo("b ");
    }
}
