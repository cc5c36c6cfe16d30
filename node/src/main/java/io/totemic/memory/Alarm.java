/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.budget.Fill;
import io.totemic.log.NodeLoggers;
import org.slf4j.Logger;

/**
 * Logs once that something is nearly full, once that it refuses calls, and once that it has room again. The logging is
 * returned to the caller, who runs it outside any lock that the ring loop takes: an appender may wait for a disk.
 */
final class Alarm {
    static final Runnable SILENCE = () -> {};

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    private boolean hasWarned;
    private boolean hasRefused;

    /** Whether {@link #onFill} must be called. */
    boolean isDue(final long bytes, final long limitBytes) {
        return hasWarned ? Fill.hasRoomAgain(bytes, limitBytes) : Fill.isNearlyFull(bytes, limitBytes);
    }

    Runnable onFill(final String warning, final String allClear) {
        hasWarned = !hasWarned;
        hasRefused &= hasWarned;
        return hasWarned
                ? () -> REPLICA.warn("Nearly full: {}", warning)
                : () -> REPLICA.info("There is room again: {}", allClear);
    }

    Runnable onRefusal(final String title, final String reason) {
        final boolean isFirst = !hasRefused;
        hasRefused = true;
        return isFirst
                ? () -> REPLICA.warn(
                        "A call to {} was refused, because {}. Further refusals are counted, but not logged",
                        title,
                        reason)
                : SILENCE;
    }
}
