/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;

/**
 * A packet that a member asks the sequencer to number.
 *
 * @param reservation the {@linkplain Reservation#id id} of the only reservation under which it may be numbered
 * @param number counts the sender's forwards under that reservation, from 1
 * @param confirmedSeq the sender has delivered all frames up to this seq, so every member may deliver them
 * @param mayLack how many members may still lack the packet when it is delivered, at most {@link #ANY}
 * @param isUrgent whether other members than the sender wait for its delivery
 * @param packet not copied; must not change afterwards
 */
public record Forward(
        NodeId sender,
        RingId ringId,
        int reservation,
        int number,
        int confirmedSeq,
        int mayLack,
        boolean isUrgent,
        byte[] packet)
        implements TotemMessage {

    /** The {@link #mayLack} of agreed delivery. */
    public static final int ANY = 255;

    @Override
    public String toString() {
        return "forward " + ringId + ":" + Integer.toUnsignedString(reservation) + "/"
                + Integer.toUnsignedString(number) + " from " + sender + " confirmed="
                + Integer.toUnsignedString(confirmedSeq) + " mayLack=" + mayLack + (isUrgent ? " urgent " : " ")
                + packet.length + " bytes";
    }
}
