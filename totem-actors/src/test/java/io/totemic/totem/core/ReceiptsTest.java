/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static io.totemic.totem.core.Totems.node;
import static io.totemic.totem.core.Totems.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.RegularMessage;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tracker of node 2 of three, while node 3 is the sequencer. */
final class ReceiptsTest {

    private final TrackerDriver node = TrackerDriver.installed();

    @Test
    void shouldDeliverAnOwnSafeWriteAtTheReceiptOfTheThirdMember() {
        assertThat(node.receive(frame(1, 0, forward(2, 1, 0)))).containsExactly("held 1", "NUMBERED 1");
        assertThat(node.receipt(4, 1, 1)).isEmpty();
        assertThat(node.receipt(1, 1, 0)).containsExactly("CONFIRMED 1", "deliver 1");
    }

    @Test
    void shouldNeedNoReceiptIfTheSequencerAndThisNodeAreEnough() {
        assertThat(node.receive(frame(1, 0, forward(2, 1, 1)))).containsExactly("CONFIRMED 1", "deliver 1");
        assertThat(node.receive(frame(2, 0, forward(1, 1, 1)))).containsExactly("deliver 2");
        assertThat(node.receive(frame(3, 0, forward(3, 1, 1))))
                .containsExactly("receipt 3 to " + nodes(3), "deliver 3");
    }

    @Test
    void shouldAcknowledgeToTheWriterAndLearnFromTheNextFrameThatAllHaveTheWrite() {
        assertThat(node.receive(frame(1, 0, forward(1, 1, 0)))).containsExactly("held 1", "receipt 1 to " + nodes(1));
        assertThat(node.receive(frame(2, 1, forward(1, 2, 0)))).endsWith("deliver 1");
    }

    @Test
    void shouldAcknowledgeNothingBeyondAGapOrAfterTheRingHasEnded() {
        assertThat(node.receive(frame(2, 0, forward(3, 2, 1)))).isEmpty();
        node.suspend();

        assertThat(node.receive(frame(1, 0, forward(3, 1, 1)))).isEmpty();
        assertThat(node.number(Bundle.frameOf(node(2), 3, 0, List.of(forward(1, 1, 1)))))
                .isEmpty();
    }

    @Test
    void shouldDeliverForwardsThatItHasNotSeenNumberedAfterAGap() {
        node.suspend();
        node.receive(frame(1, 0, forward(2, 1, 1)));
        node.tracker.onOpenForwards(List.of(forward(2, 1, 1), forward(2, 2, 1)));
        node.recover(TrackerDriver.planOfNew(1));

        final List<String> steps = node.install(TrackerDriver.planOfNew(1));

        assertThat(steps.get(1)).startsWith("transitional");
        assertThat(steps.subList(2, 5)).containsExactly("deliver 1", "gap 2", "1 unnumbered");
    }

    private static RegularMessage frame(final int seq, final int confirmedSeq, final Forward forward) {
        return Bundle.frameOf(node(3), seq, confirmedSeq, List.of(forward));
    }

    private static Forward forward(final int writer, final int number, final int mayLack) {
        return new Forward(node(writer), TrackerDriver.OLD, 7, number, 0, mayLack, false, new byte[1]);
    }
}
