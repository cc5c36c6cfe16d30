/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Beacon;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** What the beacons of one other node say about the streams between that node and this one. */
final class PeerHealth {

    /** Earlier than any time, and far enough from the limit for differences not to overflow. */
    static final long NEVER_NS = Long.MIN_VALUE / 4;

    static final long NS_PER_MS = 1_000_000L;

    /** One stream, in both directions. */
    private static final class Path {
        private int receivedNumber;
        private int gaps;
        private int reportedGaps;
        private int receivedStampMs;
        private long receivedNs = NEVER_NS;
        private int confirmedStampMs;

        /** What the last beacon says of the beacons of all nodes. */
        private List<Beacon.Receipt> receipts = List.of();

        /** When the peer last confirmed a new beacon, and when it last did so in time. */
        private long answeredNs = NEVER_NS;

        private long timelyNs = NEVER_NS;

        /** That of the last beacon that was confirmed. */
        private long roundTripNs;
    }

    private final NodeId node;
    private final Map<Beacon.Channel, Path> paths = new EnumMap<>(Beacon.Channel.class);

    /** No answer was due before this time. */
    private long excusedUntilNs;

    private final Gaps inbound = new Gaps();
    private final Gaps outbound = new Gaps();
    private List<SickNode> report = List.of();
    private int aru;
    private long wantedIntervalNs;

    PeerHealth(final NodeId node, final long nowNs) {
        this.node = node;
        excusedUntilNs = nowNs;
        for (final Beacon.Channel channel : Beacon.Channel.values()) {
            paths.put(channel, new Path());
        }
    }

    static int stampOf(final long nowNs) {
        return (int) (nowNs / NS_PER_MS);
    }

    void onBeacon(final Beacon beacon, final NodeId self, final HealthTimers timers, final long nowNs) {
        excuseAbsence(timers, nowNs);
        final Path path = paths.get(beacon.channel());
        final int lost = path.receivedNs == NEVER_NS ? 0 : beacon.number() - path.receivedNumber - 1;
        if (lost < 0 && nowNs - path.receivedNs < timers.recentNs()) {
            // A duplicate, or overtaken. If only lower numbers come for longer, the peer has been restarted.
            return;
        }
        for (int gap = Math.min(lost, Gaps.PER_RUN_MAX); gap > 0; gap--) {
            path.gaps++;
            inbound.onGap(nowNs);
        }
        path.receivedNumber = beacon.number();
        path.receivedStampMs = beacon.stampMs();
        path.receivedNs = nowNs;
        path.receipts = beacon.receipts();
        report = beacon.findings();
        aru = beacon.aru();
        wantedIntervalNs = beacon.intervalMs() * NS_PER_MS;
        for (final Beacon.Receipt receipt : beacon.receipts()) {
            if (receipt.node().equals(self) && receipt.stampMs() != path.confirmedStampMs) {
                path.confirmedStampMs = receipt.stampMs();
                // The peer may have begun to count earlier than this node.
                final int newGaps = path.answeredNs == NEVER_NS ? 0 : receipt.gaps() - path.reportedGaps;
                for (int gap = Math.min(newGaps, Gaps.LOSSY); gap > 0; gap--) {
                    outbound.onGap(nowNs);
                }
                path.reportedGaps = receipt.gaps();
                path.answeredNs = nowNs;
                final long ageNs = (stampOf(nowNs) - receipt.stampMs()) * NS_PER_MS;
                path.roundTripNs = ageNs - receipt.heldMs() * NS_PER_MS;
                if (ageNs >= 0 && path.roundTripNs <= timers.roundTripNs()) {
                    if (!isResponsive(timers, nowNs)) {
                        // After a pause the streams come back one after the other.
                        excuse(nowNs - timers.recentNs());
                    }
                    path.timelyNs = nowNs;
                }
            }
        }
    }

    /** If the peer is back after an absence, what it has missed meanwhile says nothing about its streams. */
    private void excuseAbsence(final HealthTimers timers, final long nowNs) {
        final long absentNs = nowNs - Math.max(excusedUntilNs, latest(path -> path.receivedNs));
        if (absentNs >= timers.patienceNs()) {
            excuse(nowNs);
        } else if (absentNs >= timers.deadlineNs()) {
            // The first beacon over a very slow link looks like a return too. The peer therefore gets only one more
            // deadline to answer in time, and not the whole patience again.
            excuse(nowNs + timers.deadlineNs() - timers.patienceNs());
        }
    }

    /** Answers that were missing before this time do not count against the peer. */
    void excuse(final long untilNs) {
        excusedUntilNs = Math.max(excusedUntilNs, untilNs);
    }

    Optional<Beacon.Receipt> receipt(final Beacon.Channel channel, final HealthTimers timers, final long nowNs) {
        final Path path = paths.get(channel);
        return nowNs - path.receivedNs < timers.deadlineNs()
                ? Optional.of(new Beacon.Receipt(
                        node, path.receivedStampMs, (int) ((nowNs - path.receivedNs) / NS_PER_MS), path.gaps))
                : Optional.empty();
    }

    /** What is wrong with the peer, if it has missed a deadline. */
    Optional<Symptom> symptom(final HealthTimers timers, final long nowNs) {
        if (!isResponsive(timers, nowNs)) {
            if (nowNs - Math.max(excusedUntilNs, latest(path -> path.timelyNs)) < timers.patienceNs()) {
                return Optional.empty();
            }
            if (nowNs - latest(path -> path.answeredNs) < timers.recentNs()) {
                return Optional.of(Symptom.LATE);
            }
            // Without silence, the consensus timeout and quarantine deal with a node that answers on no stream.
            return timers.hasSilence() ? Optional.of(Symptom.SILENT) : Optional.empty();
        }
        for (final Map.Entry<Beacon.Channel, Path> each : paths.entrySet()) {
            final Path path = each.getValue();
            if (nowNs - Math.max(excusedUntilNs, path.timelyNs) >= timers.deadlineNs()) {
                return Optional.of(nowNs - path.answeredNs < timers.recentNs() ? Symptom.LATE : lossOn(each.getKey()));
            }
        }
        return Optional.empty();
    }

    static Symptom lossOn(final Beacon.Channel channel) {
        return switch (channel) {
            case DATA -> Symptom.DATA_LOST;
            case TOKEN -> Symptom.TOKENS_LOST;
            case CONTROL -> Symptom.CONTROL_LOST;
        };
    }

    /** Whether the peer has recently answered in time on some stream. */
    private boolean isResponsive(final HealthTimers timers, final long nowNs) {
        return nowNs - latest(path -> path.timelyNs) < timers.recentNs();
    }

    /** Whether the peer has answered in time on every stream within this time. */
    boolean isTimely(final long withinNs, final long nowNs) {
        return paths.values().stream().allMatch(path -> nowNs - path.timelyNs < withinNs);
    }

    /** The last round trip on the slowest of the streams that answer; 0 if none does. */
    long roundTripNs(final HealthTimers timers, final long nowNs) {
        return Math.max(0, latest(path -> nowNs - path.answeredNs < timers.recentNs() ? path.roundTripNs : 0));
    }

    /** The recent gaps in the beacons, in the worse of the two directions. */
    int gaps(final HealthTimers timers, final long nowNs) {
        return Math.max(inbound.within(timers.lossWindowNs(), nowNs), outbound.within(timers.lossWindowNs(), nowNs));
    }

    /** Whether the peer answers in time on all streams, and loses few frames. */
    boolean isFit(final HealthTimers timers, final long nowNs) {
        return isTimely(timers.recentNs(), nowNs) && gaps(timers, nowNs) <= Gaps.LOSSY / 2;
    }

    boolean isHeard(final long withinNs, final long nowNs) {
        return nowNs - latest(path -> path.receivedNs) < withinNs;
    }

    /** How many beacons of another node the peer has missed. A stream on which it gets none outweighs all gaps. */
    long missedFrom(final NodeId sender) {
        return paths.values().stream()
                .mapToLong(path -> path.receipts.stream()
                        .filter(receipt -> receipt.node().equals(sender))
                        .mapToLong(Beacon.Receipt::gaps)
                        .findAny()
                        .orElse(Integer.MAX_VALUE))
                .sum();
    }

    /** The findings in the peer's last beacon. */
    List<SickNode> report() {
        return report;
    }

    boolean finds(final NodeId other, final Symptom symptom) {
        return report.contains(new SickNode(other, symptom));
    }

    int aru() {
        return aru;
    }

    long wantedIntervalNs() {
        return wantedIntervalNs;
    }

    private long latest(final ToLongFunction<Path> time) {
        long latestNs = NEVER_NS;
        for (final Path path : paths.values()) {
            latestNs = Math.max(latestNs, time.applyAsLong(path));
        }
        return latestNs;
    }
}
