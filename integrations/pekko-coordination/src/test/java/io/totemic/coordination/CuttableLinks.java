/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import java.util.Set;

/** Links that lose everything from some nodes, and let a test delay or fail each turn of the ring loop. */
final class CuttableLinks extends PassingLinks {

    private final Set<NodeId> unheard;
    private final Runnable beforeTurn;

    CuttableLinks(final Links links, final Set<NodeId> unheard, final Runnable beforeTurn) {
        super(links);
        this.unheard = unheard;
        this.beforeTurn = beforeTurn;
    }

    @Override
    public int drive() {
        beforeTurn.run();
        return super.drive();
    }

    @Override
    public int pollData(final Receiver receiver, final int limitFrames) {
        return super.pollData(unlessCut(receiver), limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver receiver, final int limitFrames) {
        return super.pollTokenAndControl(unlessCut(receiver), limitFrames);
    }

    private Receiver unlessCut(final Receiver receiver) {
        return (buffer, offset, length) -> !unheard.contains(NodeId.of(EnvelopeCodec.transmitter(buffer, offset)))
                && receiver.onFrame(buffer, offset, length);
    }
}
