/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import io.totemic.config.LogPriority;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats log events like Corosync: {@code Nov 21 01:43:00.123 [PID] HOST PROGRAM notice  [TOTEM ] text}.
 *
 * <p>Events of a logger {@code totemic.TAG} have that tag, all others {@code MAIN}. Stack traces are written only at
 * debug level.
 */
final class CorosyncLayout extends LayoutBase<ILoggingEvent> {

    /** Prefix of the loggers that correspond to a subsystem of Corosync. */
    static final String SUBSYSTEM_PREFIX = "totemic.";

    private static final String OTHER_TAG = "MAIN";
    private static final int TAG_WIDTH = 6;
    private static final int LEVEL_WIDTH = 7;

    private final DateTimeFormatter time;
    private final String program;
    private final String origin;
    private final boolean withTimestamp;
    private final boolean withTraces;

    /**
     * A layout for the lines of one process.
     *
     * @param program the name of the program in each line
     * @param withTimestamp whether lines begin with the time
     * @param withTraces whether stack traces are written
     */
    CorosyncLayout(
            final ZoneId zone,
            final long processId,
            final String host,
            final String program,
            final boolean withTimestamp,
            final boolean withTraces) {
        time = DateTimeFormatter.ofPattern("MMM dd HH:mm:ss.SSS", Locale.ENGLISH)
                .withZone(zone);
        this.program = program;
        origin = "[" + processId + "] " + host + " " + program + " ";
        this.withTimestamp = withTimestamp;
        this.withTraces = withTraces;
    }

    /** The name of the program in each line. */
    String program() {
        return program;
    }

    @Override
    public String doLayout(final ILoggingEvent event) {
        final StringBuilder line = new StringBuilder(160);
        if (withTimestamp) {
            line.append(time.format(Instant.ofEpochMilli(event.getTimeStamp()))).append(' ');
        }
        return line.append(origin).append(withPriority(event)).append('\n').toString();
    }

    /** The line from the priority on, without a line feed. */
    String withPriority(final ILoggingEvent event) {
        return padded(level(event.getLevel()), LEVEL_WIDTH) + " " + withoutOrigin(event);
    }

    /** The line from the tag on, without a line feed. */
    String withoutOrigin(final ILoggingEvent event) {
        final StringBuilder line = new StringBuilder(160).append('[');
        line.append(padded(tag(event.getLoggerName()), TAG_WIDTH));
        line.append("] ").append(event.getFormattedMessage());
        final IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null && withTraces) {
            line.append('\n').append(ThrowableProxyUtil.asString(thrown).stripTrailing());
        } else if (thrown != null && isNew(thrown, event)) {
            line.append(": ").append(thrown.getMessage());
        }
        return line.toString();
    }

    private static boolean isNew(final IThrowableProxy thrown, final ILoggingEvent event) {
        return thrown.getMessage() != null && !event.getFormattedMessage().contains(thrown.getMessage());
    }

    /** Corosync's priority for a level. */
    static LogPriority priority(final Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> LogPriority.ERR;
            case Level.WARN_INT -> LogPriority.WARNING;
            case Level.INFO_INT -> LogPriority.NOTICE;
            default -> LogPriority.DEBUG;
        };
    }

    private static String level(final Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> "error";
            case Level.WARN_INT -> "warning";
            case Level.INFO_INT -> "notice";
            case Level.DEBUG_INT -> "debug";
            default -> "trace";
        };
    }

    private static String tag(final String logger) {
        return logger.startsWith(SUBSYSTEM_PREFIX) ? logger.substring(SUBSYSTEM_PREFIX.length()) : OTHER_TAG;
    }

    private static String padded(final String text, final int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
