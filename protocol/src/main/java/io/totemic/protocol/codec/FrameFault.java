/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

/** Reasons for dropping a received frame. Each has a counter. */
public enum FrameFault {
    /** Shorter than the envelope, or longer than any frame. */
    ENVELOPE_LENGTH,
    /** The version of the envelope is not supported. */
    ENVELOPE_VERSION,
    /** The suite or the key is not one of this node. */
    ENVELOPE_KEY,
    /** The frame belongs to another cluster. */
    CLUSTER,
    /** The transmitter is not in the nodelist, or is this node. */
    TRANSMITTER,
    /** The tag does not match: the frame is damaged, forged, or sealed with another key. */
    TAG,
    /** Authentic, but the transmitter has not yet proved that the epoch is its current one. */
    EPOCH,
    /** Authentic, but already accepted, or too old to still be in transit. */
    REPLAY,
    /** A challenge or an answer for another node, or an answer without a matching challenge. */
    HANDSHAKE,
    /** The header does not have the magic number in either byte order. */
    MAGIC,
    /** The protocol version is not 3. */
    VERSION,
    /** Unknown frame type. */
    TYPE,
    /** The length does not match the fields. */
    LENGTH,
    /** A count, index or id is out of range. */
    RANGE,
    /**
     * Authentic, but the frame names a sender other than its transmitter, and its type may not be retransmitted by
     * other nodes.
     */
    SENDER,
    /** The frame comes from a node that is too old for a ring with this one, or would form a ring with such a node. */
    OLDER_NODE
}
