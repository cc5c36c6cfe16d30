/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** What a transport puts around each frame, and how it protects it. {@link EnvelopeCodec} is Totemic's own. */
public interface Framing {
    /** Where a frame is written before it is sealed, from the start of its envelope. */
    int frameOffset();

    /** Completes the envelope around a frame, for one target or for all (0). Returns its length. */
    int seal(
            MutableDirectBuffer buffer,
            int offset,
            int frameLength,
            int transmitter,
            long epoch,
            long counter,
            int target,
            int keyId);

    /** What is wrong with the fields that the other methods read; null if nothing is. */
    FrameFault checkFixedPart(DirectBuffer buffer, int offset, int length);

    /** Points {@code frame} at the content. Returns why that cannot be trusted; null if it can. */
    FrameFault open(DirectBuffer buffer, int offset, int length, DirectBuffer frame);

    /** The node that has sent this envelope. */
    int transmitterOf(DirectBuffer buffer, int offset);

    /** Differs at each start of that node. */
    long epochOf(DirectBuffer buffer, int offset);

    /** Numbers the envelopes of that epoch. */
    long counterOf(DirectBuffer buffer, int offset);

    /** The key that it is sealed with. */
    int keyIdOf(DirectBuffer buffer, int offset);

    /** How it is protected, for the log. */
    String protectionOf(DirectBuffer buffer, int offset);

    /** The key that this node seals with. */
    int keyId();

    /** How this node protects its frames, for the log. */
    String protectionText();
}
