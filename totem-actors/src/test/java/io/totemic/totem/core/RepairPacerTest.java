/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.RepairPacer.SLOW_ROTATION_NS;
import static io.totemic.totem.core.RepairPacer.STEPS_MAX;
import static io.totemic.totem.core.RepairPacer.STEP_NS;
import static io.totemic.totem.core.Totems.node;
import static io.totemic.totem.core.TrackerDriver.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.RegularMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepairPacerTest {

    private final RepairPacer pacer = new RepairPacer();
    private final Effects<TrackerEffect> out = new Effects<>();

    private static RegularMessage frame(final int seq) {
        return new RegularMessage(node(3), seq, 0, OLD, false, false, new byte[2 * Piece.BYTES]);
    }

    /** The frames, and then the pieces, have the seqs from 0 on. */
    private void visit(final long rotationNs, final boolean isCongested, final int frames, final int pieces) {
        pacer.onToken(Retransmission.NONE, isCongested, 0, out);
        pacer.onToken(
                new Retransmission(
                        IntStream.range(0, frames)
                                .mapToObj(RepairPacerTest::frame)
                                .toList(),
                        IntStream.range(frames, frames + pieces)
                                .mapToObj(seq -> Piece.of(frame(seq), 0))
                                .toList(),
                        1),
                isCongested,
                rotationNs,
                out);
    }

    private List<Integer> takeSentSeqs() {
        final List<Integer> seqs = new ArrayList<>();
        out.drainTo(effect -> {
            if (effect instanceof TrackerEffect.Retransmit whole) {
                whole.frames().forEach(frame -> seqs.add(frame.seq()));
            } else {
                ((TrackerEffect.RetransmitPieces) effect)
                        .pieces()
                        .forEach(piece -> seqs.add(piece.part().seq()));
            }
        });
        return seqs;
    }

    @ParameterizedTest
    @CsvSource({"-1, true", "0, false"})
    void shouldSendAtOnceUnlessTheRingIsSlowAndCongested(final long overSlowNs, final boolean isCongested) {
        visit(SLOW_ROTATION_NS + overSlowNs, isCongested, 1, 2);

        assertThat(takeSentSeqs()).containsExactly(0, 1, 2);
        assertThat(pacer.dueNs()).isEqualTo(Deadlines.NONE);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "0, 17, 1", "5, 15, 1", "5, 16, 2", "3, 269, 14"})
    void shouldSendEverythingOnceInSmallSteps(final int frames, final int pieces, final int mostInAStep) {
        visit(SLOW_ROTATION_NS, true, frames, pieces);
        assertThat(takeSentSeqs()).isEmpty();

        final List<Integer> sent = new ArrayList<>();
        for (int step = 1; step <= STEPS_MAX; step++) {
            pacer.onTime(SLOW_ROTATION_NS + step * STEP_NS, out);
            final List<Integer> seqs = takeSentSeqs();
            assertThat(seqs).hasSizeLessThanOrEqualTo(mostInAStep);
            sent.addAll(seqs);
        }

        assertThat(sent).isEqualTo(IntStream.range(0, frames + pieces).boxed().toList());
        assertThat(pacer.dueNs()).isEqualTo(Deadlines.NONE);
    }

    @Test
    void shouldMakeNoBurstAfterAPause() {
        visit(SLOW_ROTATION_NS, true, 0, 17);

        pacer.onTime(2 * SLOW_ROTATION_NS, out);
        pacer.onTime(2 * SLOW_ROTATION_NS, out);

        assertThat(takeSentSeqs()).containsExactly(0);
    }

    @Test
    void shouldSendNothingAfterItWasCancelled() {
        visit(SLOW_ROTATION_NS, true, 1, 1);

        pacer.cancel();
        pacer.onTime(2 * SLOW_ROTATION_NS, out);

        assertThat(takeSentSeqs()).isEmpty();
    }
}
