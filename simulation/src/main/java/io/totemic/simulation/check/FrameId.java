/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.RegularMessage;
import java.util.Arrays;

/**
 * Identifies a frame of a run by its position in the order, its originator and its content.
 *
 * @param ringId the ring
 * @param seq position on the ring
 * @param sender originator
 * @param contentHash hash of the payload
 */
public record FrameId(RingId ringId, int seq, NodeId sender, int contentHash, boolean isSafe) {

    /** The id of a frame. */
    public static FrameId of(final RegularMessage frame) {
        return of(frame, frame.ringId());
    }

    /** The id of a frame whose ring is named {@code ringName} in the trace. */
    public static FrameId of(final RegularMessage frame, final RingId ringName) {
        return new FrameId(ringName, frame.seq(), frame.sender(), Arrays.hashCode(frame.payload()), frame.isSafe());
    }

    /** Checkers look up frames very often, and these three numbers tell them apart. */
    @Override
    public int hashCode() {
        return 31 * (31 * contentHash + seq) + Long.hashCode(ringId.seq());
    }

    @Override
    public String toString() {
        return ringId + ":" + Integer.toUnsignedString(seq) + " of " + sender;
    }
}
