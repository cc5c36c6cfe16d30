/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;

/** The nodes that have sent one of the last 32 to 64 batches of requests. Affects only timing. */
final class Callers {

    private static final int BATCHES = 32;

    private NodeSet latest = NodeSet.EMPTY;
    private NodeSet all = NodeSet.EMPTY;
    private int batches;

    void onRequests(final NodeId node) {
        if (++batches > BATCHES) {
            all = latest;
            latest = NodeSet.EMPTY;
            batches = 1;
        }
        if (!latest.contains(node)) {
            latest = latest.plus(node);
            all = all.plus(node);
        }
    }

    NodeSet nodes() {
        return all;
    }
}
