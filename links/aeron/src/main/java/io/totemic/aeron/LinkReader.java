/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.collections.Int2IntHashMap;

/**
 * Reads the sockets of all links in turn. Each attempt is a system call, so a link that brings only pings is read once
 * a millisecond, and after a sleep. Called only by the loop.
 */
final class LinkReader {
    private static final long STANDBY_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long RECENT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Int2IntHashMap lastLinks = new Int2IntHashMap(-1);
    private UdpLink[] links = {};
    private long[] busyUntilNs = {};
    private boolean[] isDue = {};
    private int current;
    private long nowNs = System.nanoTime();
    private long nextStandbyNs = nowNs;
    private long copiesUntilNs = nowNs;

    void change(final List<UdpLink> newLinks) {
        links = newLinks.toArray(UdpLink[]::new);
        isDue = new boolean[links.length];
        busyUntilNs = new long[links.length];
        Arrays.fill(busyUntilNs, nowNs + RECENT_NS);
        current = 0;
    }

    void tend(final long newNowNs) {
        nowNs = newNowNs;
        if (nowNs - nextStandbyNs >= 0) {
            nextStandbyNs = nowNs + STANDBY_INTERVAL_NS;
            readAll();
        }
    }

    /** Has each socket read until it is empty. */
    void readAll() {
        Arrays.fill(isDue, true);
    }

    /** See {@link LinkSocket#receive}. */
    InetSocketAddress receive(final ByteBuffer buffer) {
        buffer.clear();
        for (int i = 0; i < links.length; i++) {
            current = (current + 1) % links.length;
            if (links.length == 1 || isDue[current] || nowNs - busyUntilNs[current] < 0) {
                final InetSocketAddress source = links[current].socket().receive(buffer);
                if (source != null) {
                    return source;
                }
                isDue[current] = false;
            }
        }
        return null;
    }

    /** The link of the last datagram. */
    UdpLink current() {
        return links[current];
    }

    /** The last datagram belongs to a stream of this peer. */
    void onStream(final int peer) {
        busyUntilNs[current] = nowNs + RECENT_NS;
        if (links.length > 1 && lastLinks.put(peer, current) != current) {
            copiesUntilNs = nowNs + RECENT_NS;
        }
    }

    /** Whether a peer has just sent over more than one link. */
    boolean areCopiesArriving() {
        return nowNs - copiesUntilNs < 0;
    }
}
