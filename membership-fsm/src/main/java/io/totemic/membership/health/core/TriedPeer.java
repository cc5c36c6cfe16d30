/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.Trial;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** What the trials of one other member say about the streams from that member to this node. */
final class TriedPeer {
    /** A stream is broken if nothing has arrived on it for more rounds than this. */
    static final int SILENT_ROUNDS_MAX = 6;

    /** A long trial consists of many packets, so a little loss must not count as a broken path. */
    static final int LONG_TRIALS_LOST_MAX = 8;

    /** Of the last 32 trials. Chance rarely reaches this at a loss of 15 %, and mostly does from 50 % on. */
    private static final int LOSSY = 12;

    /** So many lost trials suffice if another member has already found the peer lossy. */
    private static final int LOSSY_IF_ACCUSED = 4;

    /** A lossy path is reported only if it loses so many times more than each path that is not. */
    private static final int LOSSY_FACTOR = 3;

    /** A longer run of lost trials counts as this many, so that an outage does not look like loss afterwards. */
    private static final int LOST_PER_RUN_MAX = 2;

    /** The shortest of so many round trips counts, so that no pause or burst makes a node distant. */
    private static final int ROUND_TRIPS = 8;

    private static final int REPORT_ROUNDS_MAX = 3;

    private static final class Stream {
        private boolean isHeard;
        private int silentRounds;
        private int round;
        private int stampMs;
        private long receivedNs;

        /** One bit for each of the last trials, which is set if that trial was lost. */
        private int losses;

        private final int[] roundTripsMs = new int[ROUND_TRIPS];
        private long samples;

        private void onTrial(final Trial trial, final long nowNs) {
            final int lost = isHeard ? Math.max(0, Math.min(trial.round() - round - 1, LOST_PER_RUN_MAX)) : 0;
            losses = (losses << lost | ((1 << lost) - 1)) << 1;
            isHeard = true;
            silentRounds = 0;
            round = trial.round();
            stampMs = trial.stampMs();
            receivedNs = nowNs;
        }

        private void onEcho(final Trial.Note note, final long nowNs) {
            final int ageMs = PeerHealth.stampOf(nowNs) - note.stampMs();
            if (note.heldMs() >= 0 && ageMs >= 0) {
                roundTripsMs[(int) (samples++ % ROUND_TRIPS)] = Math.max(0, ageMs - note.heldMs());
            }
        }
    }

    private final NodeId node;
    private final Map<Beacon.Channel, Stream> streams = new EnumMap<>(Beacon.Channel.class);
    private Optional<Trial> report = Optional.empty();
    private int reportRounds;
    private OptionalInt receivedLongTrial = OptionalInt.empty();
    private int announcedLongTrial;

    TriedPeer(final NodeId node) {
        this.node = node;
        for (final Beacon.Channel channel : Beacon.Channel.values()) {
            streams.put(channel, new Stream());
        }
    }

    void onTrial(final Trial trial, final NodeId self, final long nowNs) {
        // A peer that has been restarted counts from 0 again. A slow stream is only a little behind.
        final boolean isRestarted =
                streams.get(trial.channel()).isHeard && trial.round() < streams.get(trial.channel()).round - 1;
        if (trial.isLong() || receivedLongTrial.isEmpty() || isRestarted) {
            receivedLongTrial = OptionalInt.of(trial.longTrials());
        }
        if (trial.isLong()) {
            return;
        }
        if (trial.channel() == Beacon.Channel.DATA) {
            // Only on this stream does a long trial arrive before the short one that announces it.
            announcedLongTrial = trial.longTrials();
        }
        report = Optional.of(trial);
        reportRounds = 0;
        streams.get(trial.channel()).onTrial(trial, nowNs);
        noteOn(self).ifPresent(note -> streams.get(trial.channel()).onEcho(note, nowNs));
    }

    /** A round has passed in which the peer should have sent its trials. */
    void onRound() {
        streams.values().forEach(stream -> stream.silentRounds = Math.min(stream.silentRounds, SILENT_ROUNDS_MAX) + 1);
        if (report.isPresent() && ++reportRounds > REPORT_ROUNDS_MAX) {
            report = Optional.empty();
        }
    }

    /**
     * What to say of the peer in a trial on this stream.
     *
     * @param usualLosses the most {@link #tolerableLosses} of any peer
     * @param isAccused whether another member finds the peer lossy, and the port of this node is known to be sound
     */
    Trial.Note note(final Beacon.Channel channel, final int usualLosses, final boolean isAccused, final long nowNs) {
        final Stream stream = streams.get(channel);
        final long heldMs = stream.isHeard ? (nowNs - stream.receivedNs) / PeerHealth.NS_PER_MS : -1;
        return new Trial.Note(
                node,
                stream.stampMs,
                heldMs > Integer.MAX_VALUE ? -1 : (int) heldMs,
                lostLongTrials() > 0,
                fault(usualLosses, isAccused));
    }

    private int lostLongTrials() {
        return streams.get(Beacon.Channel.DATA).isHeard ? announcedLongTrial - receivedLongTrial.orElseThrow() : 0;
    }

    /** How many of the last trials the worst stream has lost. */
    private int losses() {
        return streams.values().stream()
                .mapToInt(stream -> Integer.bitCount(stream.losses))
                .max()
                .orElseThrow();
    }

    /** The same if that is too few to count as a fault, and otherwise 0. */
    int tolerableLosses() {
        return losses() < LOSSY ? losses() : 0;
    }

    /** Whether none of the last trials was lost. */
    boolean isLossless() {
        return losses() == 0;
    }

    /** Whether the peer has recently said that it loses many trials of this node. */
    boolean findsLossy(final NodeId subject) {
        return noteOn(subject).flatMap(Trial.Note::fault).equals(Optional.of(Symptom.LOSSY));
    }

    private Optional<Symptom> fault(final int usualLosses, final boolean isAccused) {
        for (final Map.Entry<Beacon.Channel, Stream> each : streams.entrySet()) {
            if (each.getValue().silentRounds > SILENT_ROUNDS_MAX) {
                return Optional.of(PeerHealth.lossOn(each.getKey()));
            }
        }
        if (isAccused && losses() >= LOSSY_IF_ACCUSED) {
            // Otherwise the first receiver at which the losses pass the limit by chance would share the blame.
            return Optional.of(Symptom.LOSSY);
        }
        if (losses() >= LOSSY) {
            // If another path is nearly as bad, the port of this node is busy. To report only the path that has passed
            // the limit first would put half of the blame on a healthy peer.
            return losses() > LOSSY_FACTOR * usualLosses ? Optional.of(Symptom.LOSSY) : Optional.empty();
        }
        return lostLongTrials() >= LONG_TRIALS_LOST_MAX ? Optional.of(Symptom.DATA_LOST) : Optional.empty();
    }

    /** The last short trial of the peer, if it is recent. */
    Optional<Trial> report() {
        return report;
    }

    /** What the peer has recently said of this node. */
    Optional<Trial.Note> noteOn(final NodeId subject) {
        return report.flatMap(trial -> trial.notes().stream()
                .filter(note -> note.node().equals(subject))
                .findFirst());
    }

    /** The round trip on the slowest stream; empty until enough have been measured. */
    OptionalInt roundTripMs() {
        return streams.values().stream()
                .filter(stream -> stream.samples >= ROUND_TRIPS)
                .mapToInt(stream -> Arrays.stream(stream.roundTripsMs).min().orElseThrow())
                .max();
    }
}
