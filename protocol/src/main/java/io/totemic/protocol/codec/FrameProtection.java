/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Seals and opens the frames of an {@link EnvelopeCodec}. Not thread-safe. */
public interface FrameProtection {

    /** Suite number, which is part of every envelope. */
    int suite();

    /** Suite number of the frames that are sealed with this key. */
    default int suiteOf(final int keyId) {
        return suite();
    }

    /** Id of the key that frames are sealed with by default; 0 without a key. */
    int keyId();

    /** Whether frames with this suite and this key can be opened. */
    default boolean opens(final int suite, final int keyId) {
        return suite == suite() && keyId == keyId();
    }

    /**
     * Seals a frame in its envelope and appends the tag. All fields before the frame have been written, the key id
     * included.
     *
     * @param target the only node that can open the frame, if its stream is addressed to single nodes; otherwise
     *     {@link EnvelopeCodec#EVERYBODY}
     */
    void seal(MutableDirectBuffer buffer, int offset, int frameLength, int target);

    /**
     * Opens an envelope.
     *
     * @param length length of the envelope, at least {@link EnvelopeCodec#OVERHEAD}
     * @param frame if true is returned, wrapped around the decrypted frame; valid until the next call
     * @return whether the envelope is unmodified and was sealed for this node
     */
    boolean open(DirectBuffer buffer, int offset, int length, DirectBuffer frame);
}
