/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import java.time.Duration;

/**
 * Thrown by a handler that knows when the next attempt is worthwhile, as from a {@code Retry-After} header. Its time
 * replaces the back-off, and the attempt counts. May also be a cause.
 */
public class RetryAfterException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int seconds;

    /** The time is rounded up to whole seconds. A negative one means at once. */
    public RetryAfterException(final Duration time, final String message) {
        this(time, message, null);
    }

    /** The same with a cause, which is logged. */
    public RetryAfterException(final Duration time, final String message, final Throwable cause) {
        super(message, cause);
        seconds = time.isNegative() ? 0 : Seconds.of(time, "the time");
    }

    /** The time until the next attempt. */
    public final Duration time() {
        return Duration.ofSeconds(seconds);
    }
}
