/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Says when the events of clients must wait. A program that tracks quorum, such as Pacemaker, has no lease: it goes on
 * until it is told that quorum is lost. So its peers must not learn of a ring without it any earlier. They would learn
 * that from their process groups too, so the events of those wait as well.
 *
 * <p>Used only on the client loop. Source: {@code docs/decisions/0173-pacemaker-waits-for-the-lost-host.md}.
 */
final class HeldNews {
    private final BooleanSupplier mayAbsentNodeReportQuorum;
    private final Set<ClientChannel> trackers = new HashSet<>();

    HeldNews(final BooleanSupplier mayAbsentNodeReportQuorum) {
        this.mayAbsentNodeReportQuorum = mayAbsentNodeReportQuorum;
    }

    /** Says whether this client tracks changes of quorum. */
    void onTracking(final ClientChannel client, final boolean isTracking) {
        if (isTracking) {
            trackers.add(client);
        } else {
            trackers.remove(client);
        }
    }

    boolean isHeld() {
        return !trackers.isEmpty() && mayAbsentNodeReportQuorum.getAsBoolean();
    }
}
