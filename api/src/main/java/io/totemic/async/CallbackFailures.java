/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Where each exception goes that a callback of the application has thrown, and that no caller can be given. It is
 * logged, and fails a test of the kit.
 */
@InternalApi
public final class CallbackFailures {

    private CallbackFailures() {}

    /** Logs an error. The format is that of the logger. */
    public static void error(final Logger log, final Throwable thrown, final String format, final Object... values) {
        log.error(format, with(values, thrown));
        unlogged(thrown, format, values);
    }

    /** Logs a warning. */
    public static void warn(final Logger log, final Throwable thrown, final String format, final Object... values) {
        log.warn(format, with(values, thrown));
        unlogged(thrown, format, values);
    }

    /** For a repetition that would flood the log. */
    public static void unlogged(final Throwable thrown, final String format, final Object... values) {
        final Onlooker onlooker = Onlooker.current();
        if (!onlooker.equals(Onlooker.NONE)) {
            onlooker.onCallbackFailed(MessageFormatter.basicArrayFormat(format, values), thrown);
        }
    }

    private static Object[] with(final Object[] values, final Throwable thrown) {
        final Object[] all = Arrays.copyOf(values, values.length + 1);
        all[values.length] = thrown;
        return all;
    }
}
