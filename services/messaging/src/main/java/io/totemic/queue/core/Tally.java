/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

/**
 * What has happened in a queue since it began to follow the second edition of the rules.
 *
 * @param failed attempts that have counted without a success, for whatever cause
 */
public record Tally(long put, long done, long failed, long died) {

    public static final Tally NONE = new Tally(0, 0, 0, 0);

    static final Tally PUT = new Tally(1, 0, 0, 0);
    static final Tally DONE = new Tally(0, 1, 0, 0);
    static final Tally FAILED = new Tally(0, 0, 1, 0);
    static final Tally DIED = new Tally(0, 0, 0, 1);

    Tally plus(final Tally more) {
        return new Tally(put + more.put, done + more.done, failed + more.failed, died + more.died);
    }
}
