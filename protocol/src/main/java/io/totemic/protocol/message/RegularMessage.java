/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;

/**
 * A data frame in the total order of a ring: a packet of application messages or, in RECOVERY, a whole frame of the old
 * ring.
 *
 * <p>Immutable by convention: the payload is shared and must not be modified.
 *
 * @param sender the originator
 * @param seq sequence number of the frame on the ring
 * @param thisSeqno the originator's own counter, which no node reads
 * @param ringId the ring
 * @param isEncapsulated whether the payload is a whole frame of an old ring
 * @param isSafe whether the payload contains a message with safe delivery
 * @param payload not copied; must not change afterwards
 */
public record RegularMessage(
        NodeId sender, int seq, int thisSeqno, RingId ringId, boolean isEncapsulated, boolean isSafe, byte[] payload)
        implements TotemMessage {

    /** The same frame with another payload. */
    public RegularMessage withPayload(final byte[] other) {
        return new RegularMessage(sender, seq, thisSeqno, ringId, isEncapsulated, isSafe, other);
    }

    @Override
    public String toString() {
        return "mcast " + ringId + ":" + Integer.toUnsignedString(seq) + " from " + sender
                + (isEncapsulated ? " encapsulated " : " ") + payload.length + " bytes";
    }
}
