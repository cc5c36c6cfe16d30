/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Forward;

/**
 * What the tracker has seen of this node's forwards.
 *
 * @param reservation of the last forward that was numbered, and that this node is certain to deliver
 * @param number of that forward; 0 if there is none
 * @param confirmedSeq this node has delivered all frames up to this seq
 * @param news what has happened to them since the last report
 */
public record ForwardProgress(int reservation, int number, int confirmedSeq, News news) {

    /** Why the progress is reported. */
    public enum News {
        /** A forward was numbered. */
        NUMBERED,

        /** Receipts have confirmed a forward. The other members may not know that yet. */
        CONFIRMED,

        /** The token has confirmed a forward, so a receipt was lost. */
        CONFIRMED_LATE
    }

    /** Whether this forward was numbered. */
    boolean covers(final Forward forward) {
        return forward.reservation() == reservation && !SequenceNumbers.isAfter(forward.number(), number);
    }
}
