/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.NodeId;

/** The memory of this process has gone back in time, so its nonces, promises and replicas cannot be trusted. */
public final class RevertedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    RevertedException(final NodeId witness) {
        super("this process was reverted to a snapshot or cloned: node " + witness + " has received frames that it has"
                + " yet to send. ");
    }

    /** Whether the next start will set the old files aside. A failure to note that is added as suppressed. */
    public boolean isNoted() {
        return getSuppressed().length == 0;
    }

    @Override
    public String getMessage() {
        return super.getMessage()
                + (isNoted()
                        ? "Start it again; it then fetches its state from the other nodes"
                        : "That cannot be noted on its disk, so run totemic state set-aside before its next start");
    }
}
