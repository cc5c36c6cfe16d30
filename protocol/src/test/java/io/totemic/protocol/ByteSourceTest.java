/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.BufferUnderflowException;
import java.util.ArrayDeque;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ByteSourceTest {

    private final ArrayDeque<byte[]> pieces =
            new ArrayDeque<>(List.of(new byte[] {0, 0}, new byte[0], new byte[] {0, 2, 7}, new byte[] {8, 9}));
    private final ByteSource source = ByteSource.of(7, pieces::removeFirst);

    @Test
    void shouldAskForAPieceOnlyWhenItIsNeeded() {
        assertThat(ByteSource.of(new byte[] {5}).followedBy(source).take(3)).containsExactly(5, 0, 0);
        assertThat(pieces).hasSize(3);
    }

    @Test
    void shouldContinueAfterASectionThatEndsWithinAPiece() {
        assertThat(source.section(source.takeInt()).takeRest()).containsExactly(7, 8);
        assertThat(source.takeRest()).containsExactly(9);
    }

    @Test
    void shouldRefuseALengthBeforeItAllocates() {
        assertThatThrownBy(() -> source.take(Integer.MAX_VALUE)).isInstanceOf(BufferUnderflowException.class);
        assertThatThrownBy(() -> source.section(-1)).isInstanceOf(BufferUnderflowException.class);
    }
}
