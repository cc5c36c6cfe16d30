/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.annotation.InternalApi;

/** How the clients of a replica use it. */
@InternalApi
public enum Usage {
    /** Other nodes may wait for a command, as for a job of a queue. */
    GENERAL,

    /** Only its caller waits for a command, so the token may stay for that caller's next one. */
    CALLS,

    /** The same, and a call is answered when a majority of the replicas has received it. */
    MAJORITY_CALLS,

    /** Reads are served under the quorum lease. They wait for the commands of other nodes that are under way. */
    LEASED_READS
}
