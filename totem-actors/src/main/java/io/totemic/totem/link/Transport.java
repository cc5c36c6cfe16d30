/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.protocol.codec.Framing;
import io.totemic.protocol.crypto.KeyRing;
import java.util.Optional;
import java.util.function.Consumer;

/** All that one start of a node needs from a network. Protocol actors see nothing else of it. */
public interface Transport {
    /** The links to the other nodes, which the node closes. */
    Links links();

    /** Tells the others that this start of the node has ended. Its epoch is in each frame. */
    LastWill will();

    /**
     * The framing for this cluster; by default Totemic's envelope.
     *
     * @param keys empty if frames are not encrypted
     */
    default Framing framing(final long clusterId, final int longestFrameBytes, final Optional<KeyRing> keys) {
        return keys.map(ring -> new EnvelopeCodec(clusterId, longestFrameBytes, ring))
                .orElseGet(() -> new EnvelopeCodec(clusterId, longestFrameBytes));
    }

    /** Tells the listener the state of the links now and after each change, on any thread. */
    default void onState(final Consumer<LinkState> listener) {}

    /**
     * Has the will sent when the process ends, if this transport can.
     *
     * @param onKept is told whether that is arranged, whenever it changes
     * @return withdraws the will
     */
    default Runnable depositWill(final Consumer<Boolean> onKept) {
        return () -> {};
    }
}
