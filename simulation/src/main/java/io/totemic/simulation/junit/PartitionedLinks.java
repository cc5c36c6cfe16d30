/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.codec.EnvelopeCodec;
import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import java.util.function.Predicate;

/** Links that lose all frames from nodes that are cut off. */
final class PartitionedLinks extends PassingLinks {

    private final Predicate<NodeId> isHeard;

    PartitionedLinks(final Links links, final Predicate<NodeId> isHeard) {
        super(links);
        this.isHeard = isHeard;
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
        return (buffer, offset, length) -> isHeard.test(NodeId.of(EnvelopeCodec.transmitter(buffer, offset)))
                && receiver.onFrame(buffer, offset, length);
    }
}
