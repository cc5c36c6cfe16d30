/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.linux;

/** An open file descriptor. Not thread-safe. */
public class Descriptor implements AutoCloseable {

    private static final int CLOSED = -1;

    private int number;

    Descriptor(final int number) {
        this.number = number;
    }

    /** The number of the descriptor. */
    public final int number() {
        return number;
    }

    /** Whether it was closed. */
    public final boolean isClosed() {
        return number == CLOSED;
    }

    /** Closes the descriptor, if it is open. */
    @Override
    public void close() {
        if (number != CLOSED) {
            LibC.close(number);
            number = CLOSED;
        }
    }
}
