/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

/**
 * Calculates when a token that was passed on is sent again: first after a few rotations of the recent length, then
 * after twice as long each time, but always after {@code token_retransmit} at the latest.
 *
 * <p>Differs from Corosync, which always waits for {@code token_retransmit}: a ring that turns in 0.1 ms and loses one
 * token in twenty would stand still most of the time. See decision 0011.
 *
 * <p>Source: paper section 4.3.4, which leaves the time open.
 */
final class TokenRetransmission {

    /** Minimum wait: on a loaded machine the thread of the next member may take this long until it runs. */
    static final long SHORTEST_NS = 1_000_000L;

    /** Rotations to wait for the token before it is sent again. */
    static final int ROTATIONS = 2;

    private static final int WEIGHT_OF_KNOWN = 7;

    private long longestNs;
    private long rotationNs;
    private long sentNs;
    private long waitNs;
    private boolean isAwaited;
    private boolean isMeasured;

    /** For a new ring, whose rotation time is not known yet; {@code longestNs} is {@code token_retransmit}. */
    TokenRetransmission(final long longestNs) {
        this.longestNs = longestNs;
    }

    /** Changes {@code token_retransmit}, from the next time on that the token is sent. */
    void limit(final long newLongestNs) {
        longestNs = newLongestNs;
    }

    /**
     * The token was sent: for the first time since it arrived, or again.
     *
     * @param mayBeHeld whether another node may be holding it
     * @return when to send it again, in ns from now
     */
    long onSent(final long nowNs, final boolean mayBeHeld) {
        if (isAwaited) {
            isMeasured = false;
            waitNs = Math.min(longestNs, 2 * waitNs);
        } else {
            isAwaited = true;
            isMeasured = !mayBeHeld;
            sentNs = nowNs;
            waitNs = mayBeHeld ? longestNs : someRotationsNs();
        }
        return waitNs;
    }

    /** The token that was just sent rests at a sequencer on its way, so its rotation is not measured. */
    void onReserved() {
        isMeasured = false;
    }

    /** How long a rotation has recently taken, in ns; 0 if that is not known. */
    long rotationNs() {
        return rotationNs;
    }

    /**
     * The token is no longer held, because a node has something to send.
     *
     * @return when to send it again, in ns from now: if it was lost and not held, no other node notices
     */
    long onWoken() {
        waitNs = someRotationsNs();
        return waitNs;
    }

    private long someRotationsNs() {
        return rotationNs == 0 ? longestNs : Math.min(longestNs, Math.max(SHORTEST_NS, ROTATIONS * rotationNs));
    }

    /** A new token arrived. */
    void onToken(final long nowNs) {
        if (isAwaited && isMeasured) {
            final long tookNs = nowNs - sentNs;
            // A rotation in which another node had to send the token again says little about the usual length.
            rotationNs = rotationNs == 0
                    ? Math.max(1, tookNs)
                    : Math.max(
                            1,
                            (WEIGHT_OF_KNOWN * rotationNs + Math.min(tookNs, 2 * rotationNs)) / (WEIGHT_OF_KNOWN + 1));
        }
        isAwaited = false;
    }
}
