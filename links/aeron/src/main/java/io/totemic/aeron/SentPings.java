/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.totem.link.core.LinkHealth;
import java.util.concurrent.TimeUnit;

/** The latest pings to one peer on one link, and what their answers have shown. Called only by the loop. */
final class SentPings {
    private static final int REMEMBERED = 64;
    private static final long QUICK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a proof holds, and how long a problem is reported. */
    private static final long KNOWN_NS = TimeUnit.SECONDS.toNanos(5);

    private final long[] nonces = new long[REMEMBERED];
    private final long[] labels = new long[REMEMBERED];
    private final long[] sentNs = new long[REMEMBERED];
    private long last;
    private long lastProven;
    private long provenNs;
    private String problem = "";
    private long problemNs;

    /**
     * Remembers a new ping, and returns its number, from 1 on.
     *
     * @param label the number under which {@link LinkHealth} knows the ping
     */
    long add(final long nonce, final long label, final long nowNs) {
        last++;
        sentNs[slot(last)] = nowNs;
        nonces[slot(last)] = nonce;
        labels[slot(last)] = label;
        return last;
    }

    /** Whether an answer to this ping can still count. */
    boolean isOpen(final long ping) {
        return ping > lastProven && ping <= last && last - ping < REMEMBERED;
    }

    long nonce(final long ping) {
        return nonces[slot(ping)];
    }

    long roundTripNs(final long ping, final long nowNs) {
        return Math.max(0, nowNs - sentNs[slot(ping)]);
    }

    long label(final long ping) {
        return labels[slot(ping)];
    }

    /** The peer itself has answered. Returns whether the ping before this one went unanswered. */
    boolean onProven(final long ping, final long nowNs) {
        final boolean isAfterGap = ping > lastProven + 1;
        lastProven = ping;
        provenNs = nowNs;
        problem = "";
        return isAfterGap;
    }

    /** An answer does not count, for this reason. The first reason stays for a while, so that the log stays short. */
    void onRefused(final String reason, final long nowNs) {
        if (problem.equals(reason) || problem(nowNs).isEmpty()) {
            problem = reason;
            problemNs = nowNs;
        }
    }

    /** Why answers have recently been refused; empty if none were. */
    String problem(final long nowNs) {
        return nowNs - problemNs < KNOWN_NS ? problem : "";
    }

    /** Whether the peer has recently proved who it is. */
    boolean isProven(final long nowNs) {
        return lastProven > 0 && nowNs - provenNs < KNOWN_NS;
    }

    /** Whether to ping a single link now: once a second, and more often while a peer that is heard owes its proof. */
    boolean isDueOnSingleLink(final boolean isHeard, final long nowNs) {
        return last == 0 || nowNs - sentNs[slot(last)] >= (isHeard && lastProven != last ? QUICK_NS : SLOW_NS);
    }

    private static int slot(final long ping) {
        return (int) (ping % REMEMBERED);
    }
}
