/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

/** What a replica can currently do. */
public enum Role {
    /** Its state is in force: commands are executed. */
    SERVING,
    /**
     * There is quorum. The replica waits until the members have agreed on the state to continue from, and until it has
     * received that state if it lacks it. Commands wait.
     */
    CATCHING_UP,
    /**
     * There is quorum, but an absent replica may have a more recent state, or the whole state is lost. Commands are
     * refused, with the reason, until the absent replicas have returned or an operator calls
     * {@link io.totemic.Replicas#forceRecovery}.
     */
    FORGOTTEN,
    /** There is no quorum, or the network has changed and the members are about to form a new ring. */
    SUSPENDED
}
