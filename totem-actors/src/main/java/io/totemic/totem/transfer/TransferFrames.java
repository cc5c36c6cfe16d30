/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TotemMessage;

/** How the frames of transfers reach the network. Called only on the ring loop. */
public interface TransferFrames {

    /** Sends a {@link Fetch} or a {@link Segment}, which may be lost. */
    void sendBulk(NodeId peer, TotemMessage frame);

    /** How many bytes a segment may carry. */
    int segmentBytes();
}
