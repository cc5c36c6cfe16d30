/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeId;
import io.totemic.quorum.core.QuorumMessage.DeviceReport;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DeviceReportsTest {
    private static final NodeId SELF = NodeId.of(1);
    private final QuorumDevice device = new QuorumDevice();
    private final DeviceReports reports = new DeviceReports(SELF, 8);

    @BeforeEach
    void register() {
        device.configure(Optional.of(new DeviceSettings(1, 10, 30)));
        device.register("Qdevice");
        device.poll("Qdevice", false, 0);
        reports.onContribution(SELF, reports.contribution(device, 0));
    }

    @Test
    void shouldWithdrawAVoteThatIsStillOnItsWay() {
        device.poll("Qdevice", true, 1);
        final DeviceReport cast = reports.next(device, false).orElseThrow();
        device.poll("Qdevice", false, 2);
        assertThat(reports.next(device, false)).isEmpty();
        reports.onDelivered(SELF, cast);
        assertThat(reports.isInForce(device)).isFalse();

        final DeviceReport withdrawn = reports.next(device, false).orElseThrow();
        assertThat(withdrawn.flags() & NodeFlags.DEVICE_CAST_VOTE).isZero();
        assertThat(reports.isInForce(device)).isFalse();
        reports.onDelivered(SELF, withdrawn);
        assertThat(reports.isInForce(device)).isTrue();
    }

    @Test
    void shouldNotCountAVoteForAnEarlierRing() {
        assertThat(reports.onDelivered(SELF, new DeviceReport(4, NodeFlags.DEVICE_CAST_VOTE, 1)))
                .isFalse();
    }

    @Test
    void shouldDecodeOnlyPossibleVotes() {
        final DeviceReport report = new DeviceReport(1L << 40, NodeFlags.DEVICE, 2);
        assertThat(QuorumCodec.decode(SELF, QuorumCodec.encode(report))).isEqualTo(report);
        assertThat(QuorumCodec.decode(SELF, QuorumCodec.encode(new DeviceReport(8, 0, -1))))
                .isNull();
    }
}
