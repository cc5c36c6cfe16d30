/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.keeper.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class OpeningLineTest {

    private final OpeningLine line = new OpeningLine();

    @BeforeEach
    void fill() {
        IntStream.range(0, OpeningLine.STARTING_MAX).forEach(number -> line.onOpened("state " + number, 0));
        line.add("b", false);
        line.add("a", false);
        line.add("z", true);
    }

    @Test
    void shouldGiveEachFreePlaceFirstToWhatOtherNodesHaveOpen() {
        assertThat(line.hasRoom()).isFalse();
        assertThat(line.next(1)).isEmpty();

        line.onStarted("state 0");
        line.onStarted("state 1");

        assertThat(line.next(1)).containsExactly("z", "a");
    }

    @Test
    void shouldNotWaitForEverForStatesThatCannotServe() {
        line.remove("a");

        assertThat(line.next(OpeningLine.STARTED_WITHIN_NS - 1)).isEmpty();
        assertThat(line.next(OpeningLine.STARTED_WITHIN_NS)).containsExactly("z", "b");
    }
}
