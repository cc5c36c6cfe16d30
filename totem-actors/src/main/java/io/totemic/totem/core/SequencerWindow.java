/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SequenceNumbers;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The flow control of a sequencer. It keeps pace with a majority of the members, so a silent one does not stop it at
 * once. But no member can free a frame until all have it, which bounds how far the sequencer goes on.
 */
final class SequencerWindow {

    /** Bytes that may be on their way to a majority. Every link buffers more than that. */
    static final int IN_FLIGHT_BYTES = 96 * 1024;

    /** Bytes that the members may have to keep for one that is behind. */
    static final int KEPT_BYTES = 16 * 1024 * 1024;

    /** The same in frames. The rest of the queue is for the rotations before and after a reservation. */
    static final int KEPT_FRAMES = SortQueue.CAPACITY / 4 * 3;

    /** All members have freed a frame when the aru has covered it on so many returns of the token. */
    static final int RETURNS_UNTIL_FREED = 5;

    private record Sent(int seq, long bytesBefore) {}

    private final NodeId self;
    private final int size;
    private final MemberArus arus;
    private final Deque<Sent> inFlight = new ArrayDeque<>();
    private final Deque<Sent> kept = new ArrayDeque<>();
    private final Deque<Integer> tokenArus = new ArrayDeque<>();
    private long sentBytes;

    SequencerWindow(final NodeId self, final NodeSet members, final int seq) {
        this.self = self;
        size = members.size();
        arus = new MemberArus(members, seq);
    }

    static int bytesOf(final byte[] payload) {
        return payload.length + VisitBytes.OVERHEAD_BYTES;
    }

    /** Whether another frame may be numbered. */
    boolean isOpen() {
        while (!inFlight.isEmpty() && 2 * arus.lacking(inFlight.getFirst().seq) < size) {
            inFlight.removeFirst();
        }
        return bytesIn(inFlight) < IN_FLIGHT_BYTES && bytesIn(kept) < KEPT_BYTES && kept.size() < KEPT_FRAMES;
    }

    private long bytesIn(final Deque<Sent> frames) {
        return frames.isEmpty() ? 0 : sentBytes - frames.getFirst().bytesBefore;
    }

    void onSent(final RegularMessage frame) {
        final Sent sent = new Sent(frame.seq(), sentBytes);
        inFlight.addLast(sent);
        kept.addLast(sent);
        sentBytes += bytesOf(frame.payload());
        arus.raise(self, frame.seq());
    }

    void onReceipt(final Receipt receipt) {
        arus.raise(receipt.sender(), receipt.aru());
    }

    /** The token has returned with this aru. */
    void onToken(final int aru) {
        // Receipts may have been lost.
        arus.raiseAll(aru);
        tokenArus.addLast(aru);
        if (tokenArus.size() == RETURNS_UNTIL_FREED) {
            final int freed = tokenArus.stream().reduce(aru, SequenceNumbers::earlier);
            tokenArus.removeFirst();
            while (!kept.isEmpty() && !SequenceNumbers.isAfter(kept.getFirst().seq, freed)) {
                kept.removeFirst();
            }
        }
    }
}
