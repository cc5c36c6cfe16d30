/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

import io.totemic.protocol.NodeId;
import io.totemic.queue.DeadJob;

/** What a phase of the second edition needs beside its rank. */
public sealed interface Detail {

    /** Of a job that is {@link Phase#HELD_BACK}: until when it waits for a better consumer. */
    record Patience(long untilTick) implements Detail {}

    /** Of a job that is {@link Phase#ORPHANED}. */
    record Awaited(NodeId node) implements Detail {}

    /** Of a job that is {@link Phase#FOLLOWING}: its phase as a job of its own. */
    record Later(Phase phase) implements Detail {

        public Later {
            if (phase != Phase.READY && phase != Phase.DELAYED && phase != Phase.TIMED) {
                throw new IllegalArgumentException("no job begins in phase " + phase);
            }
        }
    }

    /**
     * Of a dead job.
     *
     * @param atMs 0 while it is {@link Phase#UNDATED}
     * @param keptS null if it stays
     */
    record Death(DeadJob.Cause cause, long atMs, Integer keptS) implements Detail {}
}
