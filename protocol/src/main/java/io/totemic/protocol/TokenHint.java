/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

/** What follows a message, so that the token need not go round in vain. Affects only timing; see decision 0081. */
public enum TokenHint {
    /** Anything may follow, from any node. */
    NONE,

    /**
     * Only the sender waits for this safe message, and its delivery there is likely to cause the next one. The other
     * nodes may deliver it up to half a millisecond later.
     */
    SENDER_CONTINUES
}
