/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Dispatch.Purpose;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 2 of three sends calls on a ring without a sequencer. */
final class HintedTokenTest {
    private static final String PASSED = "token to 3";

    private final HolderDriver node = HolderDriver.installed(2);
    private int seq;

    @Test
    void shouldSendTheNextWriteOfALoneWriterAtOnce() {
        warmUp(Purpose.CALL);

        assertThat(visit()).isEmpty();
        assertThat(node.submit(Purpose.CALL)).contains(PASSED);
        assertThat(node.sent().seq()).isEqualTo(seq + 1);
    }

    @Test
    void shouldWaitOnlyOnceForAWriteThatDoesNotCome() {
        warmUp(Purpose.CALL);
        visit();

        assertThat(node.after(LoneSenderWatch.LONGEST_NS - 1)).isEmpty();
        assertThat(node.after(1)).containsExactly(PASSED);
        assertThat(visit()).containsExactly(PASSED);
    }

    @Test
    void shouldNotDelayAMessageWithoutTheHint() {
        warmUp(Purpose.CALL);
        node.submit(Purpose.ORDINARY);
        write(Purpose.CALL);

        assertThat(visit()).containsExactly(PASSED);
    }

    @Test
    void shouldNotWaitBeforeAllHaveTheWrite() {
        warmUp(Purpose.CALL);

        assertThat(node.visit(node.token(seq).aru(seq - 1, 3))).containsExactly(PASSED);
        assertThat(visit()).isEmpty();
    }

    @Test
    void shouldWaitNoLongerThanARotationIfAnotherNodeSends() {
        warmUp(Purpose.CALL);
        seq++;

        assertThat(visit()).isEmpty();
        assertThat(node.after(node.holder.ring.retransmission.rotationNs())).containsExactly(PASSED);
    }

    @Test
    void shouldNotWaitForAWriterThatTakesItsTime() {
        for (int i = 0; i < 10; i++) {
            write(Purpose.CALL);
            assertThat(visit()).containsExactly(PASSED);
            node.after(LoneSenderWatch.LONGEST_NS + 1);
        }
    }

    private void warmUp(final Purpose hint) {
        for (int i = 0; i <= HintWatch.PROMPT_SCORE; i++) {
            write(hint);
        }
    }

    private void write(final Purpose hint) {
        node.submit(hint);
        visit();
        seq++;
    }

    private List<String> visit() {
        return node.visit(node.token(seq));
    }
}
