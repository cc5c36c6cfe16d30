/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import java.time.Duration;

/** Queues count time in whole seconds. */
final class Seconds {

    private Seconds() {}

    /** Rounds up, so that nothing ends early. */
    static int of(final Duration time, final String name) {
        if (time.isNegative() || time.toSeconds() >= Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + " is " + time + ", must be 0 to 68 years");
        }
        return (int) time.toSeconds() + (time.toNanosPart() > 0 ? 1 : 0);
    }
}
