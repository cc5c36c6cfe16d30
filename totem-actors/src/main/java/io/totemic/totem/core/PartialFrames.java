/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.RegularMessage;
import java.util.Comparator;
import java.util.TreeMap;

/** Collects the pieces of the frames that this node misses on one ring, until a frame is whole. */
final class PartialFrames {

    /** Only so many missing frames are ever requested at a time. Together they take at most 12 MiB. */
    static final int FRAMES_MAX = RetransmitRequests.WATCHED_MAX;

    private static final class Partial {
        private final RegularMessage frame;
        private long missing;

        Partial(final Piece piece) {
            frame = piece.part().withPayload(new byte[piece.frameBytes()]);
            missing = Piece.allOf(piece.frameBytes());
        }
    }

    private final SortQueue queue;
    private final TreeMap<Integer, Partial> partials;
    private boolean hasNews;

    /** Collects frames that {@code queue} lacks. The first frame of its ring follows {@code initialSeq}. */
    PartialFrames(final SortQueue queue, final int initialSeq) {
        this.queue = queue;
        partials = new TreeMap<>(Comparator.comparingLong(seq -> Integer.toUnsignedLong(seq - initialSeq)));
    }

    /** Stores a piece if it is missing. Returns the frame if the piece completes it, and null otherwise. */
    RegularMessage add(final Piece piece) {
        final int seq = piece.part().seq();
        if (!isMissing(seq)) {
            return null;
        }
        final Partial partial = partials.computeIfAbsent(seq, any -> new Partial(piece));
        final long bit = 1L << piece.index();
        if (partial.frame.payload().length != piece.frameBytes() || (partial.missing & bit) == 0) {
            return null;
        }
        final byte[] part = piece.part().payload();
        System.arraycopy(part, 0, partial.frame.payload(), piece.index() * Piece.BYTES, part.length);
        partial.missing &= ~bit;
        hasNews = true;
        if (partial.missing == 0) {
            return partials.remove(seq).frame;
        }
        if (partials.size() > FRAMES_MAX) {
            partials.pollLastEntry();
        }
        return null;
    }

    /** The pieces that are still needed of a missing frame. */
    long missingOf(final int seq) {
        final Partial partial = partials.get(seq);
        return partial == null ? Piece.ALL : partial.missing;
    }

    /** Forgets frames that have arrived whole. Returns whether a missing piece has arrived since the last token. */
    boolean onToken() {
        if (!partials.isEmpty()) {
            partials.keySet().removeIf(seq -> !isMissing(seq));
        }
        final boolean hadNews = hasNews;
        hasNews = false;
        return hadNews;
    }

    private boolean isMissing(final int seq) {
        return queue.isWithin(seq) && queue.get(seq) == null;
    }
}
