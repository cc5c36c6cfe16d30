/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

import java.util.ArrayDeque;
import java.util.Deque;

/** How soon a command that has failed may be started again, and how often. */
final class RestartLimit {

    private final SupervisionSettings settings;

    /** When the last restarts were, oldest first. */
    private final Deque<Long> restartsNs = new ArrayDeque<>();

    RestartLimit(final SupervisionSettings settings) {
        this.settings = settings;
    }

    /** The time of the next restart, or {@link Supervision#NEVER_NS} if there would be too many within the window. */
    long nextNs(final long nowNs) {
        forgetBefore(nowNs - settings.windowNs());
        long waitNs = settings.backOffNs();
        for (int i = 0; i < restartsNs.size() && waitNs < settings.windowNs(); i++) {
            waitNs *= 2;
        }
        final long nextNs = nowNs + Math.min(waitNs, settings.windowNs());
        forgetBefore(nextNs - settings.windowNs());
        return restartsNs.size() < settings.maxRestarts() ? nextNs : Supervision.NEVER_NS;
    }

    private void forgetBefore(final long startNs) {
        while (!restartsNs.isEmpty() && restartsNs.getFirst() <= startNs) {
            restartsNs.removeFirst();
        }
    }

    /** The command was started again. */
    void onRestart(final long nowNs) {
        restartsNs.addLast(nowNs);
    }
}
