/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.totemic.daemon.recorder.FlightRecorder;

/** Passes the log to the flight recorder, including debug lines. */
final class RecorderAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {

    /** Its debug lines report each change of a group, which applications can make at any rate. */
    private static final String GROUPS = CorosyncLayout.SUBSYSTEM_PREFIX + "CPG";

    private final FlightRecorder recorder;
    private final CorosyncLayout layout;

    RecorderAppender(final FlightRecorder recorder, final CorosyncLayout layout) {
        this.recorder = recorder;
        this.layout = layout;
        setContext(layout.getContext());
        setName("recorder");
    }

    @Override
    protected void append(final ILoggingEvent event) {
        // Formats the message now, because its arguments may change.
        event.prepareForDeferredProcessing();
        final boolean isFrequent =
                event.getLevel() == Level.DEBUG && event.getLoggerName().equals(GROUPS);
        recorder.logged(isFrequent, () -> layout.withPriority(event));
    }
}
