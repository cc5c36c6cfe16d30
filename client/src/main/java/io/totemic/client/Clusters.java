/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.clientprotocol.Answer;
import java.util.concurrent.atomic.AtomicInteger;

/** Notices that the servers of a client have become another cluster, as they do by a restore. */
final class Clusters {

    /** Null until a node has told it. */
    private String identity;

    private final AtomicInteger changes = new AtomicInteger();

    /** Called by the loop when a node has opened or resumed the session. */
    void onAnswer(final Answer.SessionOpened opened) {
        if (opened.cluster() == null) {
            return;
        }
        if (identity != null && !identity.equals(opened.cluster())) {
            Loop.LOG.warn(
                    "The servers are now cluster {} and no longer {}, as after a restore. Calls to the maps, queues and"
                            + " topics that this client has used are refused while the cluster lacks them",
                    opened.cluster(),
                    identity);
            changes.incrementAndGet();
        }
        identity = opened.cluster();
    }

    /** How often the cluster has been replaced. Safe from any thread. */
    int changes() {
        return changes.get();
    }
}
