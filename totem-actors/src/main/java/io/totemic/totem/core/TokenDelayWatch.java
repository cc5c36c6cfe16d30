/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects that the member before this one is slow to pass the token on, because its loop is slow or because frames
 * reach it late. Such a member reads all data before it takes the token; so it slows the ring down, but is hardly ever
 * behind.
 *
 * <p>A member's delay is the time from the last frame of the member before it until its token arrives here. It is slow
 * when, for a second or more, its delays were at least three fifths of the rotation time, and on average a hundredth of
 * the token timeout and 5 ms. Each member is judged by the next one, in rotations in which the member before it sent
 * something.
 */
final class TokenDelayWatch {

    static final long WINDOW_NS = 1_000_000_000L;
    static final long SLOW_DELAY_NS = 5_000_000L;

    private static final int VISITS_AT_LEAST = 5;

    /** The token timeout says how much delay the operator expects of the hosts. */
    private static final int SLOW_DELAYS_PER_TIMEOUT = 100;

    /** A window must have room for enough visits of a slow member. */
    private static final int SLOW_DELAYS_PER_WINDOW = 20;

    private final NodeId self;
    private final TreeMap<NodeId, Long> timesSlow = new TreeMap<>();
    private RingId ringId;
    private NodeId watched;
    private NodeId before;
    private long lastTokenNs;
    private long lastFrameNs;
    private boolean hasFrame;
    private long windowBeganNs;
    private long delaysNs;
    private long rotationsNs;
    private int visits;
    private boolean isSlow;
    private long slowSinceNs;

    TokenDelayWatch(final NodeId self) {
        this.self = self;
    }

    /** A ring was installed. */
    void onRing(final RingId newRingId, final NodeSet members) {
        ringId = newRingId;
        watched = predecessorOf(self, members);
        before = predecessorOf(watched, members);
        isSlow = false;
        lastTokenNs = 0;
        hasFrame = false;
        visits = 0;
    }

    /** A frame of the installed ring arrived. */
    void onFrame(final NodeId sender, final long nowNs) {
        if (sender.equals(before)) {
            hasFrame = true;
            lastFrameNs = nowNs;
        }
    }

    /** The token may have rested at a sequencer, so this rotation says nothing about any member. */
    void onRest() {
        hasFrame = false;
    }

    /** A token was accepted. */
    void onToken(final RingId tokenRing, final long timeoutNs, final long nowNs, final Effects<TrackerEffect> out) {
        if (!tokenRing.equals(ringId) || watched.equals(self)) {
            return;
        }
        if (hasFrame && lastTokenNs != 0) {
            delaysNs += nowNs - lastFrameNs;
            rotationsNs += nowNs - lastTokenNs;
            visits++;
        } else if (visits == 0) {
            beginWindow(nowNs);
        }
        hasFrame = false;
        lastTokenNs = nowNs;
        final long slowDelayNs = Math.max(SLOW_DELAY_NS, timeoutNs / SLOW_DELAYS_PER_TIMEOUT);
        if (nowNs - windowBeganNs >= Math.max(WINDOW_NS, SLOW_DELAYS_PER_WINDOW * slowDelayNs)) {
            judge(slowDelayNs, nowNs, out);
            beginWindow(nowNs);
        }
    }

    /** This node has numbered frames, perhaps after it has held the token for a long time. */
    void onOriginated(final long nowNs) {
        onFrame(self, nowNs);
    }

    /** How often this node has found the member before it slow. */
    SortedMap<NodeId, Long> timesSlow() {
        return Collections.unmodifiableSortedMap(new TreeMap<>(timesSlow));
    }

    private void beginWindow(final long nowNs) {
        windowBeganNs = nowNs;
        delaysNs = 0;
        rotationsNs = 0;
        visits = 0;
    }

    private void judge(final long slowDelayNs, final long nowNs, final Effects<TrackerEffect> out) {
        final boolean isSlowNow =
                visits >= VISITS_AT_LEAST && delaysNs / visits >= slowDelayNs && 5 * delaysNs >= 3 * rotationsNs;
        if (isSlowNow && !isSlow) {
            slowSinceNs = windowBeganNs;
            timesSlow.merge(watched, 1L, Long::sum);
            out.add(new TrackerEffect.ReportSlowMember(watched, delaysNs / visits));
        } else if (!isSlowNow && isSlow) {
            out.add(new TrackerEffect.ReportPromptMember(watched, nowNs - slowSinceNs));
        }
        isSlow = isSlowNow;
    }

    private static NodeId predecessorOf(final NodeId node, final NodeSet members) {
        NodeId at = node;
        for (NodeId next = members.successorOf(at); !next.equals(node); next = members.successorOf(at)) {
            at = next;
        }
        return at;
    }
}
