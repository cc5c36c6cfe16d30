/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Keeps the last control frame and the last token for each peer that is not connected yet, for a short time. Otherwise
 * a JOIN or commit token that is sent while the connection is being established would be lost, and the ring would wait
 * until it is repeated.
 *
 * <p>Called only by the loop.
 */
final class AwaitedPeers {

    /** Sends a frame to a peer. */
    @FunctionalInterface
    interface Sender {
        void send(int peer, boolean isToken, DirectBuffer frame, int length);
    }

    /** Tells whether a peer is connected, and its stream takes a frame. */
    @FunctionalInterface
    interface Connections {
        boolean has(int peer);
    }

    /** Older frames are outdated and not sent. */
    private static final long KEPT_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private ExpandableArrayBuffer[] frames = {};
    private int[] lengths = {};
    private long[] sinceNs = {};
    private int waiting;

    AwaitedPeers(final int peers) {
        grow(peers);
    }

    /** Makes room for peers with numbers below {@code peers}. */
    void grow(final int peers) {
        frames = Arrays.copyOf(frames, 2 * peers);
        lengths = Arrays.copyOf(lengths, 2 * peers);
        sinceNs = Arrays.copyOf(sinceNs, 2 * peers);
    }

    /** Keeps a copy, which replaces the previous one. */
    void keep(
            final int peer,
            final boolean isToken,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        final int slot = slot(peer, isToken);
        if (frames[slot] == null) {
            frames[slot] = new ExpandableArrayBuffer(length);
        }
        waiting += lengths[slot] == 0 ? 1 : 0;
        frames[slot].putBytes(0, buffer, offset, length);
        lengths[slot] = length;
        sinceNs[slot] = nowNs;
    }

    /** A later frame was sent, so the one that waits is outdated. */
    void forget(final int peer, final boolean isToken) {
        final int slot = slot(peer, isToken);
        waiting -= lengths[slot] == 0 ? 0 : 1;
        lengths[slot] = 0;
    }

    /** Drops all frames, because the connections are new. */
    void forgetAll() {
        Arrays.fill(lengths, 0);
        waiting = 0;
    }

    /** Sends the frames that wait for peers that are connected by now. */
    void send(final Connections connections, final Sender sender, final long nowNs) {
        for (int slot = 0; waiting > 0 && slot < lengths.length; slot++) {
            final int length = lengths[slot];
            if (length > 0) {
                final int peer = slot / 2;
                final boolean isToken = slot % 2 == 1;
                final boolean isLate = nowNs - sinceNs[slot] > KEPT_NS;
                if (isLate || connections.has(peer)) {
                    forget(peer, isToken);
                }
                if (!isLate && lengths[slot] == 0) {
                    sender.send(peer, isToken, frames[slot], length);
                }
            }
        }
    }

    private static int slot(final int peer, final boolean isToken) {
        return 2 * peer + (isToken ? 1 : 0);
    }
}
