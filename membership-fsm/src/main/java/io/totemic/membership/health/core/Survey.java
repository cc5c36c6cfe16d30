/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.codec.FrameLayout;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.Trial;
import java.util.List;
import java.util.TreeMap;

/**
 * Tries all streams between the members of a ring that works, and names the members that the next ring could not rely
 * on. It only reports: {@link HealthCheck} excludes such a member once it does harm.
 *
 * <p>In each round, a node sends a short {@link Trial} on each stream. The trials say what has arrived from the others
 * ({@link TriedPeer}), so every member knows all paths, and draws the same conclusion ({@link Blame}). Time is counted
 * in rounds, so a pause of this node counts as one.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0122-a-healthy-ring-is-surveyed.md}.
 */
public final class Survey {
    /** It is the same on all nodes, whatever their timeouts, because each counts the trials of the others. */
    static final long ROUND_NS = 1_000_000_000L;

    /** A long trial costs as much as 150 short ones. */
    static final int ROUNDS_PER_LONG_TRIAL = 40;

    /** A path on which long trials are known to fail is tried again after so many rounds. */
    private static final int ROUNDS_PER_RETRIAL = 10;

    /** When some path has lacked a long trial for so many rounds, all members try theirs. */
    private static final int ROUNDS_UNTIL_ALL_TRY = 3;

    private static final int DISTANCE_MAX_MS = 0xFFFF;

    private final NodeId self;
    private final int paddingBytes;
    private final TreeMap<NodeId, TriedPeer> peers = new TreeMap<>();
    private final Blame blame = new Blame();
    private NodeSet surveyed = NodeSet.EMPTY;
    private long roundNs = Deadlines.NONE;
    private int round;
    private int longTrials;
    private int roundsUntilLong;
    private long roundsWithLack;

    /** {@code longFrameBytes} is the length of the longest data frame that this node sends. */
    public Survey(final NodeId self, final int longFrameBytes) {
        this.self = self;
        // The ring repeats frames in pieces, so it needs only paths that pass a piece, not a burst.
        paddingBytes = Math.min(longFrameBytes, FrameLayout.PIECE_MAX_LENGTH) - FrameLayout.TRIAL_HEADER_LENGTH;
    }

    /** These are the other members of the ring. */
    public void onPeers(final NodeSet next, final long nowNs) {
        if (next.equals(surveyed)) {
            return;
        }
        if (!next.isSubsetOf(surveyed)) {
            // The members take turns, so that their long trials do not fill the buffers of a receiver at once.
            roundsUntilLong = 2 + next.plus(self).indexOf(self) % ROUNDS_PER_LONG_TRIAL;
        }
        surveyed = next;
        peers.keySet().removeIf(node -> !next.contains(node));
        next.forEach(node -> peers.computeIfAbsent(node, TriedPeer::new));
        blame.onMembers(next.isEmpty() ? next : next.plus(self));
        roundNs = next.isEmpty() ? Deadlines.NONE : Math.min(roundNs, nowNs + ROUND_NS);
    }

    /** A trial has arrived. One from outside the ring is ignored. */
    public void onTrial(final Trial trial, final long nowNs) {
        final TriedPeer peer = peers.get(trial.sender());
        if (peer != null) {
            peer.onTrial(trial, self, nowNs);
        }
    }

    /**
     * Adds the trials that are due, each of which is for all peers. Returns when to call this again.
     *
     * @param stalledSinceNs since when the ring has made no progress; {@code Deadlines.NONE} if it makes progress
     */
    public long onTime(
            final long nowNs, final long stalledSinceNs, final HealthTimers timers, final Effects<Trial> out) {
        if (nowNs < roundNs) {
            return roundNs;
        }
        roundNs = nowNs + ROUND_NS;
        round++;
        // A member that stops the ring may only be paused, and is a matter for the health check.
        final boolean isRingMoving = stalledSinceNs > nowNs - ROUND_NS;
        if (isRingMoving) {
            peers.values().forEach(TriedPeer::onRound);
        }
        if (isLongTrialDue()) {
            roundsUntilLong = ROUNDS_PER_LONG_TRIAL;
            longTrials++;
            out.add(trial(Beacon.Channel.DATA, List.of(), paddingBytes, nowNs));
        }
        final int usualLosses = peers.values().stream()
                .mapToInt(TriedPeer::tolerableLosses)
                .max()
                .orElse(0);
        final NodeSet accused = accusedOfLoss();
        final TreeMap<NodeId, Trial> reports = new TreeMap<>();
        for (final Beacon.Channel channel : Beacon.Channel.values()) {
            final List<Trial.Note> notes = peers.keySet().stream()
                    .map(node -> peers.get(node).note(channel, usualLosses, accused.contains(node), nowNs))
                    .toList();
            reports.put(self, trial(channel, notes, 0, nowNs));
            out.add(reports.get(self));
        }
        if (isRingMoving) {
            peers.forEach((node, peer) -> peer.report().ifPresent(report -> reports.put(node, report)));
            blame.onRound(reports, timers.distantNs() / PeerHealth.NS_PER_MS);
        }
        return roundNs;
    }

    /** The peers that another member finds lossy. None if the port of this node may be what loses their trials here. */
    private NodeSet accusedOfLoss() {
        if (peers.values().stream().noneMatch(TriedPeer::isLossless)) {
            return NodeSet.EMPTY;
        }
        return NodeSet.copyOf(peers.keySet().stream()
                .filter(node -> peers.values().stream().anyMatch(witness -> witness.findsLossy(node)))
                .toList());
    }

    private boolean isLongTrialDue() {
        roundsUntilLong--;
        final boolean isAnyLacking = peers.values().stream()
                .flatMap(peer -> peer.report().stream())
                .anyMatch(report -> report.notes().stream().anyMatch(Trial.Note::lacksLongTrial));
        roundsWithLack = isAnyLacking ? roundsWithLack + 1 : 0;
        if (roundsWithLack == ROUNDS_UNTIL_ALL_TRY) {
            // Otherwise a node that receives no long frames would share the blame with the first member that tries one.
            return true;
        }
        final int roundsSinceLong = ROUNDS_PER_LONG_TRIAL - roundsUntilLong;
        for (final TriedPeer peer : peers.values()) {
            final Trial.Note note =
                    peer.noteOn(self).filter(Trial.Note::lacksLongTrial).orElse(null);
            if (note != null && (note.fault().isEmpty() || roundsSinceLong >= ROUNDS_PER_RETRIAL)) {
                RareBranch.LONG_TRIAL_IS_REPEATED.reach();
                return true;
            }
        }
        return roundsUntilLong <= 0;
    }

    private Trial trial(
            final Beacon.Channel channel, final List<Trial.Note> notes, final int padding, final long nowNs) {
        return new Trial(self, channel, round, PeerHealth.stampOf(nowNs), longTrials, distanceMs(), notes, padding);
    }

    /** The round trip to the farthest of the nearest peers that make a majority of the ring with this node. */
    private int distanceMs() {
        final int needed = (peers.size() + 1) / 2;
        return peers.values().stream()
                .flatMapToInt(peer -> peer.roundTripMs().stream())
                .sorted()
                .skip(needed - 1)
                .map(ms -> Math.max(1, Math.min(ms, DISTANCE_MAX_MS)))
                .findFirst()
                .orElse(0);
    }

    /** The members that are found sick, in ascending order. May include this node. */
    public List<SickNode> sickNodes() {
        return blame.sickNodes();
    }
}
