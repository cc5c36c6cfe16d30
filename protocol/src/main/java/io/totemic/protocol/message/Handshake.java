/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;

/**
 * Frames with which a node verifies that an epoch belongs to the current run of a peer. They are sent in envelopes like
 * all frames, on the control stream, and are not passed on to protocol actors.
 */
public sealed interface Handshake {

    /** The node that the frame is for. */
    NodeId target();

    /** Asks {@code target} for an answer with this nonce. */
    record Challenge(NodeId target, Nonce nonce) implements Handshake {}

    /**
     * The answer to a challenge. It proves the epoch of its own envelope.
     *
     * @param target the node that sent the challenge
     * @param nonce the nonce of the challenge
     * @param nextData number of the next frame that the answering node will send on the data stream
     * @param nextToken the same for the token stream
     * @param nextControl the same for the control stream; this answer is the frame before it
     * @param keys the key state of the answering node
     */
    record Answer(NodeId target, Nonce nonce, long nextData, long nextToken, long nextControl, KeyState keys)
            implements Handshake {}

    /**
     * Tells {@code target} how far its frames had come. That is never beyond its own count, unless its memory has gone
     * back in time. So a replay of this frame does no harm.
     *
     * @param epoch the epoch of the target
     * @param counter the stream, and the number after the last one that was accepted on it
     */
    record Reached(NodeId target, long epoch, long counter) implements Handshake {}
}
