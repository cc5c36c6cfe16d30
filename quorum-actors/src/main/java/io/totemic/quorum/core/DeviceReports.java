/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.quorum.core.QuorumMessage.DeviceReport;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the members of one ring have said of their quorum devices. This node has at most one report on its way, and
 * compares again when that has been delivered.
 */
final class DeviceReports {

    private final NodeId self;
    private final long ringSeq;
    private final TreeMap<NodeId, Integer> configuredVotes = new TreeMap<>();
    /** A synchronisation can take long, so those who have contributed a vote say afterwards whether it still holds. */
    private final Set<NodeId> unconfirmed = new HashSet<>();

    private boolean hasFileLostVotes;
    private DeviceReport lastSent;
    private boolean isUnderWay;

    DeviceReports(final NodeId self, final long ringSeq) {
        this.self = self;
        this.ringSeq = ringSeq;
    }

    /**
     * What this node adds to the synchronisation; nothing if its file has no device.
     *
     * @param votesBeforeReload are contributed if they are more, so that this ring sees the reload in the next report
     */
    List<QuorumMessage> contribution(final QuorumDevice device, final int votesBeforeReload) {
        lastSent = new DeviceReport(ringSeq, device.flags(), Math.max(device.votes(), votesBeforeReload));
        return lastSent.votes() == 0 ? List.of() : List.of(lastSent);
    }

    void onContribution(final NodeId member, final List<QuorumMessage> messages) {
        for (final QuorumMessage message : messages) {
            if (message instanceof DeviceReport report) {
                configuredVotes.put(member, report.votes());
                if ((report.flags() & NodeFlags.DEVICE_CAST_VOTE) != 0) {
                    unconfirmed.add(member);
                }
            }
        }
    }

    /** The report to send now. {@code isMiscounted} says that this node does not count the device with its votes. */
    Optional<DeviceReport> next(final QuorumDevice device, final boolean isMiscounted) {
        if (isUnderWay || (reportOf(device).equals(lastSent) && !isMiscounted && !unconfirmed.contains(self))) {
            return Optional.empty();
        }
        isUnderWay = true;
        lastSent = reportOf(device);
        return Optional.of(lastSent);
    }

    /** Returns whether the report is of this ring. */
    boolean onDelivered(final NodeId sender, final DeviceReport report) {
        if (report.ringSeq() != ringSeq) {
            return false;
        }
        isUnderWay &= !sender.equals(self);
        unconfirmed.remove(sender);
        hasFileLostVotes |= report.votes() < configuredVotes.getOrDefault(sender, 0);
        configuredVotes.put(sender, report.votes());
        return true;
    }

    /** Whether this decision needs a vote that may have been withdrawn since it was contributed. */
    boolean isInDoubt(final QuorumExplanation count) {
        return !unconfirmed.isEmpty()
                && count.verdict().isQuorate()
                && count.totalVotes() - count.deviceVotes() < count.quorum();
    }

    /** Whether no later decision of this ring rests on an earlier state of the device. */
    boolean isInForce(final QuorumDevice device) {
        return !isUnderWay && lastSent.flags() == device.flags();
    }

    private DeviceReport reportOf(final QuorumDevice device) {
        return new DeviceReport(ringSeq, device.flags(), device.votes());
    }

    /**
     * The votes of the device: the most that any member's file gives. They become fewer than {@code counted} only by a
     * reload or with all nodes present, since an absent node may have the device.
     */
    int votes(final int counted, final boolean areAllPresent) {
        return configuredVotes.values().stream().reduce(hasFileLostVotes || areAllPresent ? 0 : counted, Math::max);
    }
}
