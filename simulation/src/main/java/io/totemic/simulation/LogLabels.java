/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.annotation.InternalApi;
import java.lang.ref.WeakReference;

/**
 * All simulated nodes log on one thread, so this says which node a line is from, and at what virtual time. The MDC
 * cannot, because Pekko clears it after each message.
 */
@InternalApi
public final class LogLabels {
    /** Weak, so that the thread does not keep its last run in memory. */
    private static final ThreadLocal<WeakReference<NodeTasks>> RUN =
            ThreadLocal.withInitial(() -> new WeakReference<>(null));

    private LogLabels() {}

    static void takeFrom(final NodeTasks tasks) {
        RUN.set(new WeakReference<>(tasks));
    }

    /** The label for a line that the calling thread logs now; empty if it runs no simulation. */
    public static String current() {
        final NodeTasks tasks = RUN.get().get();
        return tasks == null ? "" : tasks.label();
    }
}
