/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.totemic.config.LogPriority;

/** Passes on events of at least a certain priority. Several gates with different limits can lead to the same target. */
final class PriorityGate extends UnsynchronizedAppenderBase<ILoggingEvent> {

    private final LogPriority least;
    private final Appender<ILoggingEvent> target;

    /**
     * A gate in front of {@code target}.
     *
     * @param least the lowest priority that is passed on
     */
    PriorityGate(final LogPriority least, final Appender<ILoggingEvent> target) {
        this.least = least;
        this.target = target;
        setContext(target.getContext());
        setName(least + " to " + target.getName());
    }

    @Override
    protected void append(final ILoggingEvent event) {
        if (CorosyncLayout.priority(event.getLevel()).compareTo(least) <= 0) {
            target.doAppend(event);
        }
    }

    @Override
    public void stop() {
        super.stop();
        target.stop();
    }
}
