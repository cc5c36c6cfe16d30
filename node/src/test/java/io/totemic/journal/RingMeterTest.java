/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.core.MembershipInput;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.RegularMessage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RingMeterTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final RingId RING = new RingId(ONE, 4);
    private static final RingId NEXT_RING = new RingId(ONE, 8);

    private final AtomicLong nowNs = new AtomicLong(5_000);
    private final RingMeter meter = new RingMeter(nowNs::get);

    @Test
    void shouldMeasureRotationsOfOneRing() {
        visit(RING, 0, 0);
        visit(RING, 10_000, 0);
        visit(RING, 10_001, 0);
        visit(NEXT_RING, 900_000, 0);

        final Durations.Snapshot rotations = meter.rotations().snapshot();
        assertThat(rotations.counts()).startsWith(1, 1, 0);
        assertThat(rotations.count()).isEqualTo(2);
        assertThat(rotations.sumNs()).isEqualTo(20_001);
        assertThat(meter.token()).map(OrfToken::ringId).hasValue(NEXT_RING);
    }

    @Test
    void shouldHaveABucketForEveryDuration() {
        visit(RING, 0, 0);
        visit(RING, 10_000_000_000L, 0);
        visit(RING, 10_000_000_001L, 0);

        final Durations.Snapshot rotations = meter.rotations().snapshot();
        assertThat(rotations.boundsNs()[rotations.boundsNs().length - 1]).isEqualTo(10_000_000_000L);
        assertThat(rotations.counts()).hasSize(rotations.boundsNs().length + 1).endsWith(1, 1);
    }

    @Test
    void shouldEstimateQuantilesOfWhatIsNew() {
        visit(RING, 0, 0);
        final Durations.Snapshot before = meter.rotations().snapshot();
        for (int i = 0; i < 98; i++) {
            visit(RING, 25_000, 0);
        }
        visit(RING, 4_000_000, 0);
        visit(RING, 60_000_000_000L, 0);

        final Durations.Snapshot after = meter.rotations().snapshot().since(before);
        assertThat(after.quantileNs(0.5)).isBetween(20_000L, 30_000L);
        assertThat(after.quantileNs(0.99)).isBetween(3_000_000L, 5_000_000L);
        assertThat(after.quantileNs(1)).isEqualTo(10_000_000_000L);
        assertThat(before.quantileNs(0.5)).isZero();
    }

    @Test
    void shouldMeasureUntilAllMembersHaveAMessage() {
        visit(RING, 0, 0);
        send(RING, 7);
        visit(RING, 20_000, 6);
        visit(RING, 30_000, 7);
        visit(RING, 30_000, 7);

        assertThat(meter.spreads().snapshot().count()).isEqualTo(1);
        assertThat(meter.spreads().snapshot().sumNs()).isEqualTo(50_000);
    }

    @Test
    void shouldForgetAMessageOfAnOldRing() {
        send(RING, 7);
        meter.ringChanged(MembershipInput.TOKEN_LOST);
        visit(NEXT_RING, 20_000, 9);

        assertThat(meter.spreads().snapshot().count()).isZero();
        assertThat(meter.ringsByCause()).isEqualTo(Map.of("token-lost", 1L));
    }

    @Test
    void shouldCountMessagesThatEndInAFrame() {
        meter.delivered(frame(RING, 1, packet(3, 0)), ONE);
        // The last of these two continues in the next frame.
        meter.delivered(frame(RING, 2, packet(2, 1)), ONE);
        meter.delivered(frame(RING, 3, new byte[3]), ONE);

        assertThat(meter.get(RingMeter.Counter.DELIVERED_MESSAGES)).isEqualTo(4);
        assertThat(meter.get(RingMeter.Counter.DELIVERED_BYTES)).isEqualTo(23);
        assertThat(meter.get(RingMeter.Counter.SENT_MESSAGES)).isZero();
    }

    @Test
    void shouldCountOnlyItsOwnMessagesInAFrameOfTheSequencerAsSent() {
        final ByteBuffer bundle = ByteBuffer.allocate(54).order(ByteOrder.LITTLE_ENDIAN);
        bundle.putShort((short) 0).putShort((short) 1).position(14);
        bundle.putInt(1).putInt(1).putShort((short) 10).put(packet(3, 0));
        bundle.putInt(2).putInt(1).putShort((short) 10).put(packet(5, 0));
        final RegularMessage frame = frame(RING, 1, bundle.array());
        final RingMeter ofWriter = new RingMeter(nowNs::get);

        meter.originated(frame);
        meter.delivered(frame, ONE);
        ofWriter.delivered(frame, NodeId.of(2));

        assertThat(meter.get(RingMeter.Counter.SENT_MESSAGES)).isEqualTo(3);
        assertThat(ofWriter.get(RingMeter.Counter.SENT_MESSAGES)).isEqualTo(5);
        assertThat(ofWriter.get(RingMeter.Counter.SENT_BYTES)).isEqualTo(10);
    }

    private void visit(final RingId ring, final long afterNs, final int aru) {
        nowNs.addAndGet(afterNs);
        meter.tokenAccepted(OrfToken.draft(ONE, ring).seq(aru).aru(aru, 0).build());
    }

    private void send(final RingId ring, final int seq) {
        meter.originated(frame(ring, seq, packet(1, 0)));
    }

    private static byte[] packet(final int messages, final int fragmented) {
        return new byte[] {0, 0, 0, 0, (byte) fragmented, 0, (byte) messages, 0, 0, 0};
    }

    private static RegularMessage frame(final RingId ring, final int seq, final byte[] payload) {
        return new RegularMessage(ONE, seq, 0, ring, false, false, payload);
    }
}
