/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/**
 * The times of the token.
 *
 * @param tokenNs token timeout
 * @param warningNs time without a token after which a warning is logged; 0 for never
 * @param retransmitNs time after which the token is sent again, at the latest
 * @param heartbeatNs time after which a token that this node passed on counts as lost if it has not returned; 0 to wait
 *     for the token timeout
 * @param holdNs how long the token of an idle ring is held
 * @param mergeNs time after which the representative announces an idle ring
 */
public record TokenTimers(
        long tokenNs, long warningNs, long retransmitNs, long heartbeatNs, long holdNs, long mergeNs) {

    /** About the ratio of the default token timeout to the default hold. */
    private static final int HOLDS_PER_TERM = 5;

    /** The hold on a ring with this lease term. A member with shorter timeouts must not take a held token for lost. */
    long holdWithinNs(final long termNs) {
        return termNs < tokenNs ? Math.min(holdNs, termNs / HOLDS_PER_TERM) : holdNs;
    }
}
