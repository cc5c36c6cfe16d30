/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.simulation.schedule.PortConditions;

/** The switch port through which one node receives: one queue for the packets of all senders and for cross traffic. */
final class SimulatedPort {

    /** What {@link #pass} returns for a frame that has lost a packet. */
    static final long DROPPED = -1;

    /** What a full packet carries of a frame, after the headers of Ethernet, IP, UDP and Aeron. */
    static final int PACKET_PAYLOAD_BYTES = 1440;

    private static final int HEADER_BYTES = PortConditions.PACKET_BYTES - PACKET_PAYLOAD_BYTES;
    private static final long NS_PER_SECOND = 1_000_000_000L;

    /** Cross traffic that is older than so many lengths of the queue no longer matters, and is not drawn. */
    private static final int REMEMBERED_QUEUES = 20;

    private final SimulatedScheduling scheduling;
    private final PortConditions conditions;
    private final long fullPacketNs;
    private final long queueNs;
    private long busyUntilNs;
    private long nextCrossNs;

    SimulatedPort(final SimulatedScheduling scheduling, final PortConditions conditions) {
        this.scheduling = scheduling;
        this.conditions = conditions;
        fullPacketNs = durationNs(PortConditions.PACKET_BYTES);
        queueNs = fullPacketNs * conditions.queueBytes() / PortConditions.PACKET_BYTES;
        nextCrossNs = scheduling.nowNs();
    }

    /**
     * Takes the packets of a frame, which all arrive now. Those that pass use the port even if the frame is lost.
     *
     * @return how long the last packet waits, in ns, or {@link #DROPPED}
     */
    long pass(final int frameBytes) {
        final long nowNs = scheduling.nowNs();
        addCrossTraffic(nowNs);
        boolean isWhole = true;
        for (int left = frameBytes; left > 0; left -= PACKET_PAYLOAD_BYTES) {
            final boolean isLost =
                    conditions.lossPerMille() > 0 && scheduling.random().nextInt(1000) < conditions.lossPerMille();
            isWhole &= !isLost && enqueue(durationNs(Math.min(left, PACKET_PAYLOAD_BYTES) + HEADER_BYTES), nowNs);
        }
        if (!isWhole) {
            return DROPPED;
        }
        return conditions.isPolicer() ? 0 : Math.max(0, busyUntilNs - nowNs);
    }

    private void addCrossTraffic(final long nowNs) {
        if (conditions.crossTrafficPercent() == 0) {
            return;
        }
        final long meanGapNs = Math.max(1, 100 * fullPacketNs / conditions.crossTrafficPercent());
        nextCrossNs = Math.max(nextCrossNs, nowNs - REMEMBERED_QUEUES * queueNs);
        for (; nextCrossNs < nowNs; nextCrossNs += 1 + scheduling.exponential(meanGapNs)) {
            enqueue(fullPacketNs, nextCrossNs);
        }
    }

    private boolean enqueue(final long packetNs, final long atNs) {
        final long doneNs = Math.max(busyUntilNs, atNs) + packetNs;
        if (doneNs - atNs > queueNs) {
            return false;
        }
        busyUntilNs = doneNs;
        return true;
    }

    private long durationNs(final int packetBytes) {
        return Math.max(
                conditions.bytesPerSecond() == 0 ? 0 : packetBytes * NS_PER_SECOND / conditions.bytesPerSecond(),
                conditions.packetsPerSecond() == 0 ? 0 : NS_PER_SECOND / conditions.packetsPerSecond());
    }
}
