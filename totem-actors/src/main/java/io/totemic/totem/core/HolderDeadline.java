/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/** The timers of the token holder, in the order in which they fire when several are due. */
public enum HolderDeadline {
    /** No token has arrived for the token timeout. */
    TOKEN_LOSS,
    /** The token that was passed on has not returned; used only if a heartbeat is configured. */
    HEARTBEAT,
    /** No token has arrived for most of the token timeout. */
    TOKEN_WARNING,
    /** Pass on the token that was held or kept. */
    TOKEN_HOLD,
    /** Send the token again. */
    TOKEN_RETRANSMIT,
    /** Announce an idle ring. */
    MERGE_DETECT,
    /** No forward has told the other members that the last one is confirmed. */
    CONFIRMATION,
    /** A forward may have been lost, and the sequencer of an idle ring would not send the token soon. */
    FORWARD
}
