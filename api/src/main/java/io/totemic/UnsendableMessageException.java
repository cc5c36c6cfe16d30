/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic;

/** A message cannot be sent: it cannot be serialised, or contains something that is meaningless on another node. */
public final class UnsendableMessageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** With a description of the fault, and its cause; null if there is none. */
    public UnsendableMessageException(final String message, final Throwable cause) {
        super(message, cause);
    }
}
