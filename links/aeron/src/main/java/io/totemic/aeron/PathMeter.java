/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.totemic.totem.link.LinkStatus;
import io.totemic.totem.link.LinkStatus.Kind;
import java.util.EnumMap;
import java.util.Map;

/** The figures of one link to one peer. Called only by the loop. */
final class PathMeter {
    private static final class Counts {
        private long sentPackets;
        private long sentBytes;
        private long receivedPackets;
        private long receivedBytes;
        private long errors;
        private long retries;
    }

    private final Map<Kind, Counts> counts = new EnumMap<>(Kind.class);
    private final LatencyMeter latency = new LatencyMeter();
    private int upCount;
    private int downCount;

    PathMeter() {
        for (final Kind kind : Kind.values()) {
            counts.put(kind, new Counts());
        }
    }

    /** Counts a result of {@link LinkSocket#send}. */
    void onSent(final Kind kind, final int packets, final int result) {
        final Counts counted = counts.get(kind);
        if (result > 0) {
            counted.sentPackets += packets;
            counted.sentBytes += result;
        } else if (result == 0) {
            counted.retries++;
        } else {
            counted.errors++;
        }
    }

    void onReceived(final Kind kind, final int packets, final int bytes) {
        final Counts counted = counts.get(kind);
        counted.receivedPackets += packets;
        counted.receivedBytes += bytes;
    }

    void onRoundTrip(final long roundTripNs, final long nowNs, final int precision) {
        latency.onRoundTrip(roundTripNs, nowNs, precision);
    }

    /** Returns whether this is a change. */
    boolean onConnected(final boolean isConnected) {
        if (isConnected == isConnected()) {
            return false;
        }
        if (isConnected) {
            upCount++;
        } else {
            downCount++;
        }
        return true;
    }

    boolean isConnected() {
        return upCount != downCount;
    }

    int upCount() {
        return upCount;
    }

    int downCount() {
        return downCount;
    }

    LinkStatus.Latency latency() {
        return latency.figures();
    }

    Map<Kind, LinkStatus.Traffic> traffic() {
        final Map<Kind, LinkStatus.Traffic> traffic = new EnumMap<>(Kind.class);
        counts.forEach((kind, each) -> traffic.put(
                kind,
                new LinkStatus.Traffic(
                        each.sentPackets,
                        each.sentBytes,
                        each.receivedPackets,
                        each.receivedBytes,
                        each.errors,
                        each.retries)));
        return traffic;
    }
}
