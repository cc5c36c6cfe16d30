/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

/** What a replica can currently do. */
public enum Standing {
    /** Its state is in force. */
    SERVING,
    /** There is quorum, but the members have not agreed yet, or the state has not arrived at this replica yet. */
    CATCHING_UP,
    /** There is quorum, but the replicas that are present may not have the most recent state, or are too few. */
    FORGOTTEN,
    /** The ring has ended, and the next one has not begun. */
    BETWEEN_RINGS,
    /** There is no quorum. */
    SUSPENDED
}
