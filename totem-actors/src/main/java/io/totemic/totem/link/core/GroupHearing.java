/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

/**
 * Judges whether one peer receives what this node sends to the multicast group, by its answers to the probes that go
 * there. Probes are counted, not timed, so a pause of this node changes nothing.
 */
public final class GroupHearing {
    private static final int MISSES_FOR_DOUBT = 3;
    private static final int ANSWERS_FOR_RETURN = 10;

    /** More probes than are sent until a peer that has ended is no longer heard. */
    private static final int MISSES_FOR_REPORT = 40;

    private boolean isHearing;
    private boolean hasFailed;
    private boolean isDeaf;
    private int misses;
    private int answersInRow;

    /**
     * A probe is sent to the group.
     *
     * @param isPeerHeard whether the peer is alive, as far as unicast shows
     */
    public void onProbe(final boolean isPeerHeard) {
        if (!isPeerHeard) {
            isHearing = false;
            hasFailed = false;
            isDeaf = false;
            misses = 0;
            answersInRow = 0;
            return;
        }
        if (misses >= MISSES_FOR_DOUBT) {
            hasFailed |= isHearing;
            isHearing = false;
            answersInRow = 0;
        }
        if (misses >= MISSES_FOR_REPORT) {
            hasFailed = true;
            isDeaf = true;
        } else {
            misses++;
        }
    }

    /** The peer has answered a recent probe. After a failure, one answer is not enough. */
    public void onAnswer() {
        if (misses > 0) {
            answersInRow = Math.min(answersInRow + 1, ANSWERS_FOR_RETURN);
        }
        misses = 0;
        if (!hasFailed || answersInRow == ANSWERS_FOR_RETURN) {
            isHearing = true;
            isDeaf = false;
        }
    }

    /** Whether the group can be relied on. If not, the peer needs its own copy of all data. */
    public boolean isHearing() {
        return isHearing;
    }

    /** Whether the peer is alive, and has missed the group for so long that an operator should know. */
    public boolean isDeaf() {
        return isDeaf;
    }
}
