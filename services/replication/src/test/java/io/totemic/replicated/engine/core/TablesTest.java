/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The tables are the specification of {@link Rounds} and {@link Agreement}. */
final class TablesTest {

    @Test
    void shouldActInEachPhaseAsTheTableSays() {
        assertThat(TableFile.mismatches(RoundsPlayer.TABLE, RoundsPlayer::play)).isEmpty();
    }

    @Test
    void shouldHaveOneRowForEachPhaseAndInput() {
        final List<String> cells = Arrays.stream(Phase.values())
                .flatMap(phase -> RoundsPlayer.INPUTS.stream().map(input -> phase + ": " + input))
                .toList();

        assertThat(TableFile.rowsOf(RoundsPlayer.TABLE).stream().map(row -> row.first() + ": " + row.second()))
                .containsExactlyElementsOf(cells);
    }

    @Test
    void shouldDecideAsTheTableSays() {
        assertThat(TableFile.mismatches(AgreementPlayer.TABLE, AgreementPlayer::play))
                .isEmpty();
    }
}
