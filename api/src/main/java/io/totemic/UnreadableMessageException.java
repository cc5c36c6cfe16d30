/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

/** A delivered payload is not a message that this node can decode. */
public final class UnreadableMessageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** With a description of the fault, and its cause; null if there is none. */
    public UnreadableMessageException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
