/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core;

import java.util.concurrent.TimeUnit;

/**
 * Notices that a client of cpg cannot read its events, because it waits for the answer to a call. That call stands
 * behind messages of the client, which in turn wait until it reads. Such a client is excused from reading until the
 * call is taken, but only once until it reads again, so that its unread events stay bounded. Not thread-safe.
 */
public final class BlockedCall {
    private static final long SILENT_NS = TimeUnit.SECONDS.toNanos(1);

    private final SharedRing requests;
    private int examined;
    private boolean isExcused;
    private boolean wasExcused;

    /** For the client with this ring. */
    public BlockedCall(final SharedRing requests) {
        this.requests = requests;
    }

    /**
     * Returns whether the client is excused.
     *
     * @param silentNs for how long it has read nothing while events wait for it
     * @param isLeaving whether its leave has been taken, and waits for its messages
     */
    public boolean update(final long silentNs, final boolean isLeaving) {
        if (silentNs < SILENT_NS) {
            wasExcused = isExcused;
            examined = 0;
        } else if (!wasExcused && (isLeaving || isCallWaiting())) {
            isExcused = true;
            wasExcused = true;
        }
        return isExcused;
    }

    private boolean isCallWaiting() {
        final int waiting = requests.waiting();
        if (waiting == examined) {
            return false;
        }
        examined = waiting;
        final int id = requests.firstWordOfLast(waiting);
        // A part that stands behind nothing is refused instead.
        return id >= 0 && id != CpgMessages.MULTICAST && !(id == CpgMessages.PART && waiting == 1);
    }

    /** The call has been taken; a leave is over only when it has been delivered. */
    public void onOver() {
        isExcused = false;
    }
}
