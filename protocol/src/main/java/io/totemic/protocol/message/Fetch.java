/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

/**
 * The target of a transfer asks its source for a range of bytes. A range of length 0 asks how many there are.
 *
 * @param number is repeated by the segments that answer; above 0
 * @param haveBytes the target has all bytes before this offset, or needs no more if it is {@link #DONE}
 */
public record Fetch(TransferId id, int number, int haveBytes, int offset, int length) implements TotemMessage {

    /** The transfer is complete, or was given up. */
    public static final int DONE = -1;

    /** No range is longer, so one frame causes only a short burst. */
    public static final int LENGTH_MAX = 32_000;

    /** Ends this transfer. */
    public static Fetch done(final TransferId id) {
        return new Fetch(id, 0, DONE, 0, 0);
    }
}
