/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.Context;
import io.totemic.config.SyslogFacility;
import io.totemic.ipc.linux.SystemLog;

/** Sends lines to the system log in Corosync's format, without the parts that syslog adds itself. */
final class SystemLogAppender extends AppenderBase<ILoggingEvent> {

    private final SyslogFacility facility;
    private final CorosyncLayout layout;
    private boolean isOpen;

    private SystemLogAppender(final SyslogFacility facility, final CorosyncLayout layout) {
        this.facility = facility;
        this.layout = layout;
    }

    /** An appender that may wait for syslog. */
    static SystemLogAppender started(
            final Context context, final SyslogFacility facility, final CorosyncLayout layout) {
        final SystemLogAppender appender = new SystemLogAppender(facility, layout);
        appender.setContext(context);
        appender.setName("syslog " + facility);
        appender.start();
        return appender;
    }

    @Override
    protected void append(final ILoggingEvent event) {
        if (!isOpen && !SystemLog.isListening()) {
            return;
        }
        try {
            if (!isOpen) {
                SystemLog.open(layout.program());
                isOpen = true;
            }
            SystemLog.write(
                    facility.number(),
                    CorosyncLayout.priority(event.getLevel()).number(),
                    "  " + layout.withoutOrigin(event));
        } catch (final LinkageError withoutLibrary) {
            stop();
            System.err.println("totemic: nothing goes to syslog, the C library cannot be called: " + withoutLibrary);
        }
    }
}
