/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import java.time.Duration;

/**
 * How the switch port through which a node receives treats packets. A frame is split into packets of an Ethernet, and
 * is lost if one of them is.
 *
 * @param bytesPerSecond the rate of the port; 0 for no limit
 * @param packetsPerSecond the most packets that the port passes, however short they are; 0 for no limit
 * @param queueBytes how much may wait. A packet that does not fit is dropped
 * @param isPolicer whether packets pass at once instead of waiting. {@code queueBytes} is then the longest burst
 * @param crossTrafficPercent other traffic, in percent of what the port can pass. It does not back off
 * @param lossPerMille packets lost at random, of 1000
 */
public record PortConditions(
        long bytesPerSecond,
        int packetsPerSecond,
        int queueBytes,
        boolean isPolicer,
        int crossTrafficPercent,
        int lossPerMille) {

    /** A port that passes everything at once. */
    public static final PortConditions CLEAR = new PortConditions(0, 0, 0, false, 0, 0);

    /** The length of a full packet on the cable. */
    public static final int PACKET_BYTES = 1514;

    private static final long BYTES_PER_MEGABIT = 125_000;

    public PortConditions {
        if (bytesPerSecond < 0 || packetsPerSecond < 0 || crossTrafficPercent < 0) {
            throw new IllegalArgumentException("a rate of a port is negative");
        }
        if (lossPerMille < 0 || lossPerMille > 1000) {
            throw new IllegalArgumentException("loss is " + lossPerMille + " of 1000, must be 0..1000");
        }
        final boolean isLimited = bytesPerSecond > 0 || packetsPerSecond > 0;
        if (isLimited && queueBytes < PACKET_BYTES) {
            throw new IllegalArgumentException(
                    "the queue of a port has " + queueBytes + " bytes, must have at least " + PACKET_BYTES);
        }
        if (!isLimited && crossTrafficPercent > 0) {
            throw new IllegalArgumentException(
                    "cross traffic cannot fill a port without a limit; give the port a rate");
        }
    }

    /** A port with this rate in Mbit/s, and a queue of this length. */
    public static PortConditions slow(final int megabits, final int queueBytes) {
        return new PortConditions(megabits * BYTES_PER_MEGABIT, 0, queueBytes, false, 0, 0);
    }

    /** A port that drops what exceeds this rate in Mbit/s by more than a burst. */
    public static PortConditions policer(final int megabits, final int burstBytes) {
        return new PortConditions(megabits * BYTES_PER_MEGABIT, 0, burstBytes, true, 0, 0);
    }

    /** A port that drops what exceeds this number of packets a second by more than a burst, as clouds do. */
    public static PortConditions packetLimit(final int packetsPerSecond, final int burstPackets) {
        return new PortConditions(0, packetsPerSecond, burstPackets * PACKET_BYTES, true, 0, 0);
    }

    /** This port with other traffic, in percent of what it can pass. */
    public PortConditions filledTo(final int percent) {
        return new PortConditions(bytesPerSecond, packetsPerSecond, queueBytes, isPolicer, percent, lossPerMille);
    }

    /** This port with random loss of so many packets of 1000. */
    public PortConditions losing(final int perMille) {
        return new PortConditions(
                bytesPerSecond, packetsPerSecond, queueBytes, isPolicer, crossTrafficPercent, perMille);
    }

    /** How long a packet waits if the queue is full. */
    public Duration longestWait() {
        if (isPolicer) {
            return Duration.ZERO;
        }
        final Duration forBytes = bytesPerSecond == 0
                ? Duration.ZERO
                : Duration.ofSeconds(queueBytes).dividedBy(bytesPerSecond);
        final Duration forPackets = packetsPerSecond == 0
                ? Duration.ZERO
                : Duration.ofSeconds(queueBytes / PACKET_BYTES).dividedBy(packetsPerSecond);
        return forBytes.compareTo(forPackets) > 0 ? forBytes : forPackets;
    }
}
