/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import java.util.Arrays;

/**
 * Remembers which frame numbers of a stream were accepted. A higher number moves the window on. A number below the
 * window is refused, because it may have been accepted before; to Totem a refused frame is a lost one.
 */
final class ReplayWindow {

    /**
     * Width for the data stream: covers what one transmitter may have on its way. In a visit a node sends at most
     * {@code max_messages} and what it retransmits, 67 frames with the defaults, and no frame is many visits late. This
     * is 60 such visits, or two of the largest {@code window_size} that makes sense. 512 bytes.
     */
    static final int DATA_WIDTH_FRAMES = 4096;

    /**
     * Width for the token and control streams: covers what a network may reorder. Late frames are useless there, and an
     * old JOIN does harm.
     */
    static final int OTHER_WIDTH_FRAMES = 64;

    private final int widthFrames;
    private final long[] taken;
    private long first;
    private long next;

    /**
     * A window that starts at 0.
     *
     * @param widthFrames a power of two, at least 64
     */
    ReplayWindow(final int widthFrames) {
        this.widthFrames = widthFrames;
        taken = new long[widthFrames / Long.SIZE];
    }

    /** From here on, numbers below {@code newFirst} are refused, and no other has been accepted yet. */
    void beginAt(final long newFirst) {
        first = newFirst;
        next = newFirst;
        Arrays.fill(taken, 0);
    }

    /** Accepts a number; returns false if it was accepted before, or may have been. */
    boolean take(final long number) {
        if (number < first || number < next - widthFrames) {
            return false;
        }
        if (number >= next) {
            advanceTo(number);
        } else if (isTaken(number)) {
            return false;
        }
        taken[word(number)] |= 1L << number;
        return true;
    }

    /** The number after the greatest one that was accepted. */
    long next() {
        return next;
    }

    private void advanceTo(final long number) {
        if (number - next >= widthFrames) {
            Arrays.fill(taken, 0);
        } else {
            for (long fresh = next; fresh <= number; fresh++) {
                taken[word(fresh)] &= ~(1L << fresh);
            }
        }
        next = number + 1;
    }

    private boolean isTaken(final long number) {
        return (taken[word(number)] & (1L << number)) != 0;
    }

    private int word(final long number) {
        return (int) (number / Long.SIZE) & (taken.length - 1);
    }
}
