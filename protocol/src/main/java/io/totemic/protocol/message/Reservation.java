/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;

/**
 * A mark on the token: one member, the sequencer, keeps the right to number frames while the token goes round.
 *
 * @param sequencer the id of that node; 0 if the token is not reserved
 * @param id the token seq at which the reservation was made, which tells the reservations of a ring apart
 * @param packetBytes the longest packet that fits into a frame of the sequencer
 */
public record Reservation(int sequencer, int id, int packetBytes) {

    /** Whoever has the token may number frames. */
    public static final Reservation NONE = new Reservation(0, 0, 0);

    /** A shorter packet could not carry a fragment of a message. */
    public static final int PACKET_BYTES_MIN = 128;

    /** Whether this node is the sequencer. */
    public boolean isFor(final NodeId node) {
        return sequencer == node.value();
    }
}
