/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.waits;

import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Awaitility with the settings that the tests of nodes need. */
public final class Waits {
    private Waits() {}

    /** Waits for at most a minute. */
    public static void awaitUntil(final Callable<Boolean> condition) {
        within(Duration.ofMinutes(1)).until(condition);
    }

    /** Polls on the calling thread, to which locks belong. Other threads may fail: many tests make them. */
    public static ConditionFactory within(final Duration limit) {
        return Awaitility.await()
                .atMost(limit)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .dontCatchUncaughtExceptions();
    }
}
