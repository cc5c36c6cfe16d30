/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link.core;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Finds the longest datagram that reaches one peer: sends probes of several lengths, and those that are answered got
 * through. Does not need ICMP messages, which many firewalls drop.
 *
 * <p>Lengths are UDP payloads in bytes, multiples of {@link #STEP_BYTES}. {@link #SAFE_BYTES} is used as long as
 * nothing is known. The result is checked every second while long datagrams are sent, so that a path that becomes
 * narrower is noticed, and otherwise once a minute. Longer datagrams are tried again from time to time.
 */
public final class PathSearch {

    /** Precision of the result. */
    public static final int STEP_BYTES = 32;

    /** Carried by every IPv6 path, and by nearly every IPv4 path. */
    public static final int SAFE_BYTES = 1216;

    static final long TRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    static final int TRIES = 3;
    static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);
    static final long IDLE_CHECK_NS = TimeUnit.MINUTES.toNanos(1);
    static final long SILENT_NS = TimeUnit.SECONDS.toNanos(5);
    static final long RAISE_NS = TimeUnit.SECONDS.toNanos(30);

    /** Packets of 256, 576, 1 280, 1 400, 1 420, 1 500 and 9 000 bytes, without the headers of IPv4, rounded down. */
    private static final int[] USUAL_BYTES = {224, 544, SAFE_BYTES, 1344, 1376, 1472, 8960};

    private static final int PROBES_AT_ONCE = 4;
    private static final int CHECKS_AFTER_LOSS = 20;
    private static final int[] NONE = {};

    private final int limitBytes;
    private int provenBytes;
    private int tooLongBytes;
    private int[] asked = NONE;
    private int tries;
    private int answers;
    private int checksUntilCertain;
    private boolean isChecking;
    private boolean isAnswered;
    private long nextNs;
    private long raiseNs;
    private boolean isInUse;
    private long idleCheckNs;

    /**
     * Starts a search.
     *
     * @param limitBytes longest datagram that this host may send, at least {@link #STEP_BYTES}
     */
    public PathSearch(final int limitBytes, final long nowNs) {
        this.limitBytes = limitBytes / STEP_BYTES * STEP_BYTES;
        restart(nowNs);
    }

    /** Longest datagram to use at the moment. */
    public int usableBytes() {
        return provenBytes > 0 ? provenBytes : Math.min(SAFE_BYTES, limitBytes);
    }

    /** Whether the longest datagram is known, to within {@link #STEP_BYTES}. */
    public boolean isSettled() {
        return isChecking;
    }

    /**
     * Whether the path is known to carry no longer datagrams. On a path that has just lost probes of any length, the
     * longer ones may have been lost by chance.
     */
    public boolean isCertain() {
        return isChecking && (checksUntilCertain == 0 || provenBytes == limitBytes);
    }

    /** Whether any probe has got through since the search began. If not, the path cannot carry data. */
    public boolean isPassable() {
        return provenBytes > 0;
    }

    /** A datagram of this length was sent to the peer. */
    public void onSent(final int bytes) {
        isInUse |= bytes > USUAL_BYTES[0];
    }

    /** The peer is back, perhaps on another path: the last result is checked at once. */
    public void onReturn(final long nowNs) {
        if (isChecking) {
            tries = 0;
            isAnswered = false;
            isInUse = true;
            nextNs = nowNs;
        } else if (provenBytes == 0) {
            restart(nowNs);
        }
    }

    /** Lengths of the probes to send now; none if it is not yet time. */
    public int[] ask(final long nowNs) {
        if (nowNs - nextNs < 0) {
            return NONE;
        }
        if (isChecking && tries == 0 && !isInUse && nowNs - idleCheckNs < 0) {
            return NONE;
        }
        if (isChecking) {
            check(nowNs);
        }
        if (!isChecking && tries >= TRIES) {
            conclude(nowNs);
        }
        if (nowNs - nextNs < 0) {
            return NONE;
        }
        tries++;
        nextNs = nowNs + TRY_NS;
        return isChecking
                ? asked
                : Arrays.stream(asked).filter(bytes -> bytes > provenBytes).toArray();
    }

    /** A probe of this length was answered. */
    public void onAnswer(final int bytes, final long nowNs) {
        if (bytes > limitBytes) {
            return;
        }
        isAnswered |= bytes == provenBytes;
        answers++;
        if (bytes > provenBytes) {
            if (tries > 1) {
                checksUntilCertain = CHECKS_AFTER_LOSS;
            }
            provenBytes = bytes;
            tooLongBytes = Math.max(tooLongBytes, bytes + STEP_BYTES);
            if (!isChecking && bytes == asked[asked.length - 1]) {
                // No answer to a longer probe can follow.
                tries = TRIES;
                nextNs = nowNs;
            }
        }
    }

    private void restart(final long nowNs) {
        provenBytes = 0;
        searchUpwards(nowNs);
    }

    private void searchUpwards(final long nowNs) {
        isChecking = false;
        tooLongBytes = limitBytes + STEP_BYTES;
        asked = Arrays.stream(USUAL_BYTES)
                .filter(bytes -> bytes > provenBytes && bytes < limitBytes)
                .toArray();
        asked = Arrays.copyOf(asked, asked.length + 1);
        asked[asked.length - 1] = limitBytes;
        tries = 0;
        answers = 0;
        nextNs = nowNs;
    }

    private void check(final long nowNs) {
        if (isAnswered) {
            checksUntilCertain = tries > 1 ? CHECKS_AFTER_LOSS : Math.max(0, checksUntilCertain - 1);
            isAnswered = false;
            tries = 0;
            awaitNextCheck(nowNs);
            if (provenBytes < limitBytes && nowNs - raiseNs >= 0) {
                searchUpwards(nowNs);
            }
        } else if (tries >= TRIES) {
            restart(nowNs);
        }
    }

    private void awaitNextCheck(final long nowNs) {
        nextNs = nowNs + CHECK_NS;
        idleCheckNs = nowNs + IDLE_CHECK_NS;
        isInUse = false;
    }

    /** All probes of a round have had time to be answered. */
    private void conclude(final long nowNs) {
        if (provenBytes == 0) {
            // The peer answers nothing: it does not know these probes, or it has gone.
            searchUpwards(nowNs);
            nextNs = nowNs + SILENT_NS;
            return;
        }
        for (final int bytes : asked) {
            if (bytes > provenBytes) {
                tooLongBytes = Math.min(tooLongBytes, bytes);
                break;
            }
        }
        if (answers < Arrays.stream(asked).filter(bytes -> bytes <= provenBytes).count()) {
            checksUntilCertain = CHECKS_AFTER_LOSS;
        }
        tries = 0;
        answers = 0;
        final int between = (tooLongBytes - provenBytes) / STEP_BYTES - 1;
        if (between <= 0) {
            isChecking = true;
            isAnswered = false;
            asked = new int[] {provenBytes};
            raiseNs = nowNs + RAISE_NS;
            awaitNextCheck(nowNs);
            return;
        }
        final int probes = Math.min(between, PROBES_AT_ONCE);
        asked = new int[probes];
        for (int i = 0; i < probes; i++) {
            asked[i] = provenBytes + STEP_BYTES * ((between + 1) * (i + 1) / (probes + 1));
        }
    }
}
