/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.node;
import static io.totemic.totem.core.Totems.nodes;
import static io.totemic.totem.core.Totems.ring;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Guarantee;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How members with different configurations limit their quorum leases, on node 1. */
class ConsensusTimeoutsTest {

    private static final RingId FIRST = ring(1, 4);
    private static final RingId SECOND = ring(1, 8);

    private final SyncBarrier one = new SyncBarrier(node(1), EnumSet.of(ServiceId.VOTEQUORUM), 1_200);
    private final Effects<BarrierEffect> out = new Effects<>();
    private OutgoingMessage submitted;

    @Test
    void shouldLimitTheLeaseBeforeTheRingIsQuorate() {
        begin(FIRST, nodes(1, 2, 3));

        assertThat(deliver(FIRST, 1, 1_200)).isEmpty();
        assertThat(deliver(FIRST, 2, 3_600)).isEmpty();
        assertThat(deliver(FIRST, 3, 600)).containsExactly("limit 600", "notify");
    }

    @Test
    void shouldForgetTheTimeoutOfANodeThatIsGone() {
        synchronise(FIRST, 1_200, 600);
        begin(SECOND, nodes(1));

        assertThat(deliver(SECOND, 1, 1_200)).containsExactly("limit 1200", "notify");
    }

    @Test
    void shouldTakeANodeThatTellsNothingForOneLikeThis() {
        begin(FIRST, nodes(1, 2));
        deliver(FIRST, 1, 1_200);

        assertThat(steps(frameOf(FIRST, 2, null))).containsExactly("notify");
    }

    @Test
    void shouldChangeTheLimitWhenAMemberChangesItsTimeout() {
        synchronise(FIRST, 1_200, 1_200);

        assertThat(deliver(FIRST, 2, 600)).containsExactly("limit 600");
        assertThat(deliver(FIRST, 2, 3_600)).containsExactly("limit 1200");
    }

    /** A shorter timeout limits the own lease at once. The others know it when the safe message is delivered. */
    @Test
    void shouldReportWhenAllKnowItsOwnShorterTimeout() {
        synchronise(FIRST, 1_200, 1_200);

        one.onConsensusTimeout(600, out);
        assertThat(steps()).containsExactly("limit 600", "submit");
        assertThat(submitted.guarantee()).isEqualTo(Guarantee.SAFE);
        assertThat(steps(frame(FIRST, 1, submitted))).containsExactly("told 600");
    }

    /** Until then another member may still wait for a shorter time, so the lease stays as short. */
    @Test
    void shouldLengthenTheLeaseOnlyWhenAllWaitLonger() {
        synchronise(FIRST, 1_200, 1_200);

        one.onConsensusTimeout(3_600, out);
        assertThat(steps()).containsExactly("submit");
        assertThat(steps(frame(FIRST, 1, submitted))).containsExactly("told 3600");
        assertThat(deliver(FIRST, 2, 3_600)).containsExactly("limit 3600");
    }

    @Test
    void shouldTellAChangeThatCameWithinASynchronisationAfterIt() {
        begin(FIRST, nodes(1));
        one.onConsensusTimeout(600, out);
        assertThat(steps()).containsExactly("limit 600");
        assertThat(deliver(FIRST, 1, 1_200)).containsExactly("notify");

        assertThat(verdict(FIRST)).containsExactly("synchronised", "submit");
        assertThat(steps(frame(FIRST, 1, submitted))).containsExactly("told 600");
    }

    @Test
    void shouldTellAChangeThatCameWithoutARingWithTheNextContribution() {
        one.onConsensusTimeout(600, out);
        steps();
        begin(FIRST, nodes(1));

        assertThat(deliver(FIRST, 1, 600)).containsExactly("told 600", "notify");
        assertThat(verdict(FIRST)).containsExactly("synchronised");
    }

    private void synchronise(final RingId ringId, final long firstNs, final long secondNs) {
        begin(ringId, nodes(1, 2));
        deliver(ringId, 1, firstNs);
        deliver(ringId, 2, secondNs);
        verdict(ringId);
    }

    private void begin(final RingId ringId, final NodeSet members) {
        one.onConfiguration(new RegularConfiguration(ringId, members, NodeSet.EMPTY, Level.CURRENT), out);
        one.onContribution(ringId, ServiceId.VOTEQUORUM, new byte[0], out);
        steps();
    }

    private List<String> verdict(final RingId ringId) {
        one.onVerdict(ringId, new QuorumVerdict(QuorumVerdict.State.QUORATE, 3, 2, 2), out);
        return steps();
    }

    private List<String> deliver(final RingId ringId, final int sender, final long timeoutNs) {
        return steps(frameOf(ringId, sender, new ConsensusTimeouts(timeoutNs).encode()));
    }

    private static RegularMessage frameOf(final RingId ringId, final int sender, final byte[] told) {
        final EnumMap<ServiceId, byte[]> contributions = new EnumMap<>(ServiceId.class);
        if (told != null) {
            contributions.put(ServiceId.SYNC, told);
        }
        return frame(
                ringId,
                sender,
                new OutgoingMessage(ServiceId.SYNC, new BarrierMessage(ringId, contributions).encode()));
    }

    private static RegularMessage frame(final RingId ringId, final int sender, final OutgoingMessage message) {
        final SendQueue queue = new SendQueue(1_000);
        queue.add(message);
        return new RegularMessage(
                node(sender), 1, 0, ringId, false, false, queue.nextPacket().payload());
    }

    private List<String> steps(final RegularMessage... frames) {
        one.onFrames(List.of(frames), out);
        final List<String> steps = new ArrayList<>();
        out.drainTo(effect -> {
            switch (effect) {
                case BarrierEffect.LimitLease limit -> steps.add("limit " + limit.limitNs());
                case BarrierEffect.ReportConsensusTold told -> steps.add("told " + told.consensusNs());
                case BarrierEffect.Submit submit -> {
                    submitted = submit.message();
                    steps.add("submit");
                }
                default -> steps.add(effect instanceof BarrierEffect.Notify ? "notify" : "synchronised");
            }
        });
        return steps;
    }
}
