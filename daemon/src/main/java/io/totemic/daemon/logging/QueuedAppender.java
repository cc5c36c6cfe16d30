/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.totemic.log.LogQueue;
import io.totemic.log.NodeLoggers;

/**
 * Lets a thread of its own call an appender that may wait for a disk or a pipe. The ring loop never waits for it. Other
 * threads wait for their line as long as the appender makes progress, so the last words of a process are not lost.
 */
final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final Appender<ILoggingEvent> target;
    private final LogQueue queue;

    /** A started appender in front of {@code target}. */
    QueuedAppender(final LoggerContext context, final Appender<ILoggingEvent> target) {
        this.target = target;
        queue = new LogQueue(warning -> target.doAppend(
                new LoggingEvent(null, context.getLogger("totemic.MAIN"), Level.WARN, warning, null, null)));
        queue.keepThread(true);
        setContext(context);
        setName(target.getName());
        start();
    }

    @Override
    protected void append(final ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        queue.add(() -> target.doAppend(event));
        if (!NodeLoggers.isThreadUrgent()) {
            flush();
        }
    }

    /** See {@link LogQueue#flush}. */
    void flush() {
        queue.flush();
    }

    @Override
    public void stop() {
        super.stop();
        queue.add(target::stop);
        queue.keepThread(false);
        flush();
    }
}
