/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("virtual")
final class SequencerHistoryTest {

    @Test
    @Tag("slow")
    void shouldLoseNoWriteWhenASequencerOrAFollowerFails() {
        Histories.drawn(HistoryKind.SEQUENCER, OptionalInt.empty()).run(1, 20, outcome -> {
            assertThat(outcome.violations()).as("seed %d", outcome.seed()).isEmpty();
            assertThat(outcome.counts()).as("seed %d", outcome.seed()).containsKey("frames numbered without the token");
            return true;
        });
    }
}
