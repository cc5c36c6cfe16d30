/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.async.LockScope;

/**
 * Says that a command is sent for the client of a {@link Visit}.
 *
 * @param number that the client has given to its write, which is then made at most once on any node; 0 for none
 * @param after the write is made only if the one with this number was; 0 for none
 * @param answeredBelow the client will not repeat its writes with smaller numbers
 * @param scope the command is sent only while this is safe
 */
public record GuestCall(Visit visit, long number, long after, long answeredBelow, LockScope scope) {

    /** For a command that only this node repeats. */
    public static GuestCall of(final Visit visit) {
        return new GuestCall(visit, 0, 0, 0, LockScope.NONE);
    }
}
