/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.DiskReceipt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells the other members how far the disk of this node has got. Those who wait for a mark get it at once. The rest
 * gets the latest marks when the disk pauses, so that a steady writer costs them nothing for each write. A mark is
 * repeated until it is acknowledged, or until a later one of its round replaces it.
 *
 * <table>
 *   <caption>What is sent</caption>
 *   <tr><th>input<th>to<th>the marks
 *   <tr><td>new marks<td>their waiters<td>that were not sent to them
 *   <tr><td>1 ms without news, or 10 ms with news<td>all who lack marks or an acknowledgement<td>the same
 *   <tr><td>each 20 ms<td>all who owe an acknowledgement since the last time<td>that they have not acknowledged
 * </table>
 *
 * <p>A ring can go on without its control stream, so receipts change between that and the token's if one stays silent.
 *
 * <p>Part of the tracker, for one ring, and used only while that ring is operational. Source:
 * {@code docs/decisions/0184-one-log-for-a-node.md}.
 */
final class DiskReceipts {

    static final long PAUSE_NS = 1_000_000L;
    static final long LATEST_NS = 10_000_000L;
    static final long REPEAT_NS = 20_000_000L;
    static final int REPEATS_ON_A_STREAM = 10;

    private static final class Peer {
        private final NodeId node;

        // Numbers of the marks of this node.
        private long sent;
        private long everSent;
        private long sentAtLastLook;
        private long acknowledged;

        /** The number up to which this node has the marks of the peer. */
        private long received;

        private boolean isOwedAcknowledgement;

        private int repeatsInVain;
        private boolean isBesideToken;

        // The mark whose round trip is being measured, or 0, and when it was first sent.
        private long timed;
        private long timedSinceNs;

        private Peer(final NodeId node) {
            this.node = node;
        }
    }

    private final NodeId self;
    private final RingId ringId;
    private final Map<NodeId, Peer> peers = new TreeMap<>();

    /** The latest mark of each round by its number, until all peers have acknowledged it. */
    private final TreeMap<Long, DiskReceipt.Mark> marks = new TreeMap<>();

    private final Map<DiskReceipt.Round, Long> numbers = new HashMap<>();
    private final Map<NodeId, Long> roundTripsNs = new TreeMap<>();
    private Distances distances = Distances.NEAR;
    private long lastNumber;
    private long pauseNs = Deadlines.NONE;
    private long latestNs = Deadlines.NONE;
    private long repeatNs = Deadlines.NONE;

    DiskReceipts(final NodeId self, final RingId ringId, final NodeSet members) {
        this.self = self;
        this.ringId = ringId;
        members.minus(self).forEach(node -> peers.put(node, new Peer(node)));
    }

    /** Marks come from several threads, so an earlier one may arrive after a later one. */
    void add(final DiskReceipt.Mark mark) {
        final Long earlier = numbers.get(mark.round());
        if (peers.isEmpty() || (earlier != null && marks.get(earlier).index() >= mark.index())) {
            return;
        }
        if (earlier != null) {
            marks.remove(earlier);
        }
        numbers.put(mark.round(), ++lastNumber);
        marks.put(lastNumber, mark);
    }

    /** Marks were added for which these members wait. */
    void sendTo(final NodeSet waiters, final long nowNs, final Effects<TrackerEffect> out) {
        for (final Peer peer : peers.values()) {
            if (waiters.contains(peer.node)) {
                send(peer, nowNs, out);
            } else if (peer.sent < lastNumber) {
                onNews(nowNs);
            }
        }
    }

    /** Returns whether the sender is a member. */
    boolean onReceipt(final DiskReceipt receipt, final long nowNs, final Effects<TrackerEffect> out) {
        final Peer peer = peers.get(receipt.sender());
        if (peer == null) {
            return false;
        }
        if (receipt.after() <= peer.received) {
            peer.received = Math.max(peer.received, receipt.upTo());
        }
        if (receipt.upTo() > receipt.after()) {
            peer.isOwedAcknowledgement = true;
            onNews(nowNs);
        }
        if (receipt.acknowledged() > peer.acknowledged) {
            peer.repeatsInVain = 0;
        }
        peer.acknowledged = Math.max(peer.acknowledged, Math.min(receipt.acknowledged(), lastNumber));
        if (peer.timed != 0 && peer.acknowledged >= peer.timed) {
            peer.timed = 0;
            onRoundTrip(peer.node, nowNs - peer.timedSinceNs, out);
        }
        return true;
    }

    /** Only the shortest one counts, because a loss or a pause makes a near node look far. */
    private void onRoundTrip(final NodeId node, final long tookNs, final Effects<TrackerEffect> out) {
        if (tookNs < roundTripsNs.getOrDefault(node, Long.MAX_VALUE)) {
            roundTripsNs.put(node, tookNs);
            final Distances now = Distances.of(roundTripsNs, peers.size() + 1);
            if (!now.equals(distances)) {
                distances = now;
                out.add(new TrackerEffect.ReportDistances(now));
            }
        }
    }

    private void onNews(final long nowNs) {
        pauseNs = nowNs + PAUSE_NS;
        latestNs = Math.min(latestNs, nowNs + LATEST_NS);
    }

    long dueNs() {
        return Math.min(Math.min(pauseNs, latestNs), repeatNs);
    }

    void onTime(final long nowNs, final Effects<TrackerEffect> out) {
        if (nowNs >= repeatNs) {
            repeat(nowNs, out);
        }
        if (nowNs >= Math.min(pauseNs, latestNs)) {
            pauseNs = Deadlines.NONE;
            latestNs = Deadlines.NONE;
            peers.values().forEach(peer -> send(peer, nowNs, out));
        }
    }

    private void repeat(final long nowNs, final Effects<TrackerEffect> out) {
        long ofAll = lastNumber;
        for (final Peer peer : peers.values()) {
            if (peer.acknowledged < peer.sentAtLastLook) {
                peer.isBesideToken ^= ++peer.repeatsInVain % REPEATS_ON_A_STREAM == 0;
                peer.sent = peer.acknowledged;
                send(peer, nowNs, out);
            }
            peer.sentAtLastLook = peer.sent;
            ofAll = Math.min(ofAll, peer.acknowledged);
        }
        final Map<Long, DiskReceipt.Mark> known = marks.headMap(ofAll, true);
        known.values().forEach(mark -> numbers.remove(mark.round()));
        known.clear();
        repeatNs = marks.isEmpty() ? Deadlines.NONE : nowNs + REPEAT_NS;
    }

    private void send(final Peer peer, final long nowNs, final Effects<TrackerEffect> out) {
        while (peer.sent < lastNumber || peer.isOwedAcknowledgement) {
            final List<DiskReceipt.Mark> news = new ArrayList<>(2);
            long upTo = lastNumber;
            for (final Map.Entry<Long, DiskReceipt.Mark> each :
                    marks.tailMap(peer.sent, false).entrySet()) {
                if (news.size() == DiskReceipt.MARKS_MAX) {
                    upTo = each.getKey() - 1;
                    break;
                }
                news.add(each.getValue());
            }
            out.add(new TrackerEffect.SendDiskReceipt(
                    peer.node,
                    new DiskReceipt(self, ringId, peer.sent, upTo, peer.received, news),
                    peer.isBesideToken));
            if (upTo > peer.sent && repeatNs == Deadlines.NONE) {
                repeatNs = nowNs + REPEAT_NS;
            }
            // The acknowledgement of a repeated mark may answer its first copy, and would make the way look short.
            if (peer.timed == 0 && upTo > peer.everSent) {
                peer.timed = upTo;
                peer.timedSinceNs = nowNs;
            }
            peer.sent = upTo;
            peer.everSent = Math.max(peer.everSent, upTo);
            peer.isOwedAcknowledgement = false;
        }
    }
}
