/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.SequenceNumbers;

/**
 * Tells from the token when all members of a ring have received everything that is available of their old rings.
 *
 * <p>Differs from Corosync: each attempt has an instance of its own, so nothing survives a failed attempt. And the
 * aru of the visit that fixes the install seq counts already, which saves a rotation.
 *
 * <p>Source: paper section 5.3; {@code docs/decisions/0108-large-rings-change-faster.md}.
 */
final class RecoveryProgress {

    private boolean isRetransmitFlagMine;
    private int flagClearVisits;
    private int installSeq;
    private int completeVisits;

    /**
     * The retransmit flag as this node leaves it: set while it has old frames to send, cleared only by the node that
     * set it.
     */
    boolean flagAfter(final boolean flag, final boolean hasFramesToSend) {
        if (hasFramesToSend) {
            if (!flag) {
                isRetransmitFlagMine = true;
            }
            return true;
        }
        if (flag && isRetransmitFlagMine) {
            isRetransmitFlagMine = false;
            return false;
        }
        return flag;
    }

    /** Counts a visit; returns whether recovery is complete for all members. */
    boolean onVisit(final boolean flag, final int tokenSeq, final int tokenAru) {
        flagClearVisits = flag ? 0 : flagClearVisits + 1;
        if (flagClearVisits == 2) {
            installSeq = tokenSeq;
        }
        final boolean isAllSent = flagClearVisits >= 2;
        final boolean isComplete = isAllSent && !SequenceNumbers.isAfter(installSeq, tokenAru);
        completeVisits = isComplete ? completeVisits + 1 : 0;
        return completeVisits == 2;
    }
}
