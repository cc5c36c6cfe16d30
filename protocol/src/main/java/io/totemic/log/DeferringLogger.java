/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import io.totemic.protocol.Shown;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** Passes each line to another logger, either at once or by way of a queue, and keeps it one line of text. */
final class DeferringLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    private final transient Logger target;
    private final transient BooleanSupplier defers;
    private final transient LogQueue queue;

    /** {@code defers} says whether the lines of the calling thread go through the queue. */
    DeferringLogger(final Logger target, final BooleanSupplier defers, final LogQueue queue) {
        this.target = target;
        this.defers = defers;
        this.queue = queue;
        name = target.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            final Level level,
            final Marker marker,
            final String pattern,
            final Object[] arguments,
            final Throwable cause) {
        // Formatted here, because the arguments may change.
        final String text = Shown.text(String.valueOf(MessageFormatter.basicArrayFormat(pattern, arguments)));
        if (defers.getAsBoolean()) {
            queue.add(() -> write(level, text, cause));
        } else {
            write(level, text, cause);
        }
    }

    private void write(final Level level, final String text, final Throwable failure) {
        final Throwable cause = ShownFailure.of(failure);
        switch (level) {
            case TRACE -> target.trace(text, cause);
            case DEBUG -> target.debug(text, cause);
            case INFO -> target.info(text, cause);
            case WARN -> target.warn(text, cause);
            case ERROR -> target.error(text, cause);
        }
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return null;
    }

    @Override
    public boolean isTraceEnabled() {
        return target.isTraceEnabled();
    }

    @Override
    public boolean isDebugEnabled() {
        return target.isDebugEnabled();
    }

    @Override
    public boolean isInfoEnabled() {
        return target.isInfoEnabled();
    }

    @Override
    public boolean isWarnEnabled() {
        return target.isWarnEnabled();
    }

    @Override
    public boolean isErrorEnabled() {
        return target.isErrorEnabled();
    }
}
