/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** {@code Object.wait} and {@code notify} in virtual time. */
final class Monitors {

    /** Code that cannot wait in virtual time may still wait a moment for a real thread, as some libraries do. */
    private static final long REAL_WAITS_MAX_MS = 2_000;

    private final Strands strands;
    private final Findings findings;

    /** A list is changed only under its monitor, which real threads may notify too. */
    private final Map<Object, List<Strand>> waiters = Collections.synchronizedMap(new IdentityHashMap<>());

    private long realWaitsNs;

    Monitors(final Strands strands, final Findings findings) {
        this.strands = strands;
        this.findings = findings;
    }

    /** The calling strand holds the monitor. */
    void await(final Object monitor, final long timeoutNs) throws InterruptedException {
        if (!strands.canWait()) {
            awaitInRealTime(monitor, timeoutNs);
            return;
        }
        final Strand self = strands.current();
        if (!self.thread.isInterrupted()) {
            final List<Strand> all = waiters.computeIfAbsent(monitor, none -> new ArrayList<>());
            all.add(self);
            strands.awaitOn(monitor, timeoutNs);
            if (!all.remove(self)) {
                // It was notified. An interrupt that came too stays set, so that the notification is not lost.
                return;
            }
            if (all.isEmpty()) {
                waiters.remove(monitor);
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void awaitInRealTime(final Object monitor, final long timeoutNs) throws InterruptedException {
        final long leftNs = REAL_WAITS_MAX_MS * 1_000_000 - realWaitsNs;
        realWaitsNs += Seams.waitInRealTime(monitor, Math.max(1, Math.min(timeoutNs, leftNs)));
        if (realWaitsNs >= REAL_WAITS_MAX_MS * 1_000_000) {
            throw findings.refuse(strands.current() + " waits in Object.wait, during which the cluster cannot run."
                    + " Run this code with startThread, or use a class of java.util.concurrent");
        }
    }

    /** Wakes one or all of the strands that wait, and returns whether there were any. Called by any thread. */
    boolean signal(final Object monitor, final boolean isForAll) {
        final List<Strand> all = waiters.get(monitor);
        if (all == null) {
            return false;
        }
        do {
            strands.signal(all.removeFirst());
        } while (isForAll && !all.isEmpty());
        if (all.isEmpty()) {
            waiters.remove(monitor);
        }
        return true;
    }
}
