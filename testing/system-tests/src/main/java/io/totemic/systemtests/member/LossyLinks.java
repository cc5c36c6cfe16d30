/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.totem.link.Links;
import io.totemic.totem.link.PassingLinks;
import java.util.SplittableRandom;
import org.agrona.DirectBuffer;

/**
 * Drops arriving frames, each independently: data, tokens and control frames of all peers. Drops nothing until it is
 * switched on. Called only on the ring loop.
 */
final class LossyLinks extends PassingLinks {

    private final Receiver lossy = this::onFrame;
    private SplittableRandom random = new SplittableRandom(0);
    private double loss;
    private int packetBytes;
    private Receiver receiver;
    private volatile long lostFrames;

    LossyLinks(final Links links) {
        super(links);
    }

    /**
     * Drops {@code percent} of what arrives from now on.
     *
     * @param newPacketBytes 0 if that is a share of the frames; else of the packets of this length that the network
     *     splits frames into: a frame is lost with any of them
     */
    void lose(final double percent, final long seed, final int newPacketBytes) {
        loss = percent / 100;
        random = new SplittableRandom(seed);
        packetBytes = newPacketBytes;
    }

    /** Frames dropped so far. Called by any thread. */
    long lostFrames() {
        return lostFrames;
    }

    @Override
    public int pollData(final Receiver newReceiver, final int limitFrames) {
        receiver = newReceiver;
        return super.pollData(lossy, limitFrames);
    }

    @Override
    public int pollTokenAndControl(final Receiver newReceiver, final int limitFrames) {
        receiver = newReceiver;
        return super.pollTokenAndControl(lossy, limitFrames);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread writes
    private boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        if (loss > 0 && random.nextDouble() < lossOf(length)) {
            lostFrames++;
            return false;
        }
        return receiver.onFrame(buffer, offset, length);
    }

    private double lossOf(final int frameBytes) {
        final int packets = packetBytes == 0 ? 1 : (frameBytes + packetBytes - 1) / packetBytes;
        return 1 - Math.pow(1 - loss, packets);
    }
}
