/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

/**
 * Thrown by a handler for a job that no attempt can do, which is then dead at once. A listener of a topic throws it to
 * skip an event. May also be a cause.
 */
public class DoNotRetryException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** The dead job keeps this message as its error. */
    public DoNotRetryException(final String message) {
        super(message);
    }

    /** The same with a cause, which is logged. */
    public DoNotRetryException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
