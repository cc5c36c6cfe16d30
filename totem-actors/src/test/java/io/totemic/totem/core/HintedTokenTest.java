/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.TokenHint;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Node 2 of three sends safe messages with a {@link TokenHint}. */
final class HintedTokenTest {
    private static final String PASSED = "token to 3";

    private final HolderDriver node = HolderDriver.installed(2);
    private int seq;

    @Test
    void shouldSendTheNextWriteOfALoneWriterAtOnce() {
        warmUp(TokenHint.SENDER_CONTINUES);

        assertThat(visit()).isEmpty();
        assertThat(node.submit(TokenHint.SENDER_CONTINUES)).contains(PASSED);
        assertThat(node.sent().seq()).isEqualTo(seq + 1);
    }

    @Test
    void shouldWaitOnlyOnceForAWriteThatDoesNotCome() {
        warmUp(TokenHint.SENDER_CONTINUES);
        visit();

        assertThat(node.after(LoneSenderWatch.LONGEST_NS - 1)).isEmpty();
        assertThat(node.after(1)).containsExactly(PASSED);
        assertThat(visit()).containsExactly(PASSED);
    }

    @Test
    void shouldNotDelayAMessageWithoutTheHint() {
        warmUp(TokenHint.SENDER_CONTINUES);
        node.submit(TokenHint.NONE);
        write(TokenHint.SENDER_CONTINUES);

        assertThat(visit()).containsExactly(PASSED);
    }

    @Test
    void shouldNotWaitBeforeAllHaveTheWrite() {
        warmUp(TokenHint.SENDER_CONTINUES);

        assertThat(node.visit(node.token(seq).aru(seq - 1, 3))).containsExactly(PASSED);
        assertThat(visit()).isEmpty();
    }

    @Test
    void shouldNotWaitOnceAnotherNodeSends() {
        warmUp(TokenHint.SENDER_CONTINUES);
        seq++;

        assertThat(visit()).containsExactly(PASSED);
        write(TokenHint.SENDER_CONTINUES);
        assertThat(visit()).containsExactly(PASSED);
    }

    @Test
    void shouldNotWaitForAWriterThatTakesItsTime() {
        for (int i = 0; i < 10; i++) {
            write(TokenHint.SENDER_CONTINUES);
            assertThat(visit()).containsExactly(PASSED);
            node.after(LoneSenderWatch.LONGEST_NS + 1);
        }
    }

    private void warmUp(final TokenHint hint) {
        for (int i = 0; i <= HintWatch.PROMPT_SCORE; i++) {
            write(hint);
        }
    }

    private void write(final TokenHint hint) {
        node.submit(hint);
        visit();
        seq++;
    }

    private List<String> visit() {
        return node.visit(node.token(seq));
    }
}
