/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.quorum.core.QuorumMessage.DeviceReport;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the members of one ring have said of their quorum devices. This node has at most one report on its way, and
 * compares again when that has been delivered.
 */
final class DeviceReports {

    private final NodeId self;
    private final long ringSeq;
    private final TreeMap<NodeId, Integer> configuredVotes = new TreeMap<>();
    private DeviceReport lastSent;
    private boolean isUnderWay;

    DeviceReports(final NodeId self, final long ringSeq) {
        this.self = self;
        this.ringSeq = ringSeq;
    }

    /** What this node adds to the synchronisation; nothing if its file has no device. */
    List<QuorumMessage> contribution(final QuorumDevice device) {
        lastSent = reportOf(device);
        return device.votes() == 0 ? List.of() : List.of(lastSent);
    }

    void onContribution(final NodeId member, final List<QuorumMessage> messages) {
        for (final QuorumMessage message : messages) {
            if (message instanceof DeviceReport report) {
                configuredVotes.put(member, report.votes());
            }
        }
    }

    /** The report to send now, when this node counts the device with {@code countedVotes}. */
    Optional<DeviceReport> next(final QuorumDevice device, final int countedVotes) {
        if (isUnderWay || (reportOf(device).equals(lastSent) && countedVotes == votes())) {
            return Optional.empty();
        }
        isUnderWay = true;
        lastSent = reportOf(device);
        return Optional.of(lastSent);
    }

    /** The report as it is to be counted, with the most votes that any file gives; empty if it is of another ring. */
    Optional<DeviceReport> onDelivered(final NodeId sender, final DeviceReport report) {
        if (report.ringSeq() != ringSeq) {
            return Optional.empty();
        }
        isUnderWay &= !sender.equals(self);
        configuredVotes.put(sender, report.votes());
        return Optional.of(new DeviceReport(ringSeq, report.flags(), votes()));
    }

    /** Whether no later decision of this ring rests on an earlier state of the device. */
    boolean isInForce(final QuorumDevice device) {
        return lastSent == null || (!isUnderWay && lastSent.flags() == device.flags());
    }

    private DeviceReport reportOf(final QuorumDevice device) {
        return new DeviceReport(ringSeq, device.flags(), device.votes());
    }

    private int votes() {
        return configuredVotes.values().stream().reduce(0, Math::max);
    }
}
