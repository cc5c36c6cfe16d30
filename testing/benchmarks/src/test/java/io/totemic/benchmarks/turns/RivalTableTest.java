/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RivalTableTest {
    private final RivalTable table = new RivalTable();

    @Test
    void shouldChooseThePeerByItsPairsAndMarkWhereTotemicTrails() {
        final Samples<Double> samples = new Samples<>(
                List.of(),
                List.of(
                        new Pairs<>("default", List.of(200.0, 400.0, 500.0), List.of(100.0, 100.0, 100.0)),
                        new Pairs<>("tuned", List.of(20.0), List.of(40.0))));

        table.row("rate", samples, Figure.rate(Double::doubleValue));
        table.row("time", samples, Figure.cost(Double::doubleValue));

        assertThat(table.toString().lines().skip(2))
                .containsExactly(
                        "| rate | 20 | 40 | tuned | **0.5** |",
                        "| time | 400 (200-500) | 100 | default | **0.25 (0.2-0.5)** |");
        assertThat(table.allPairs().lines()).contains("rate\tdefault\t400.0000\t100.0000");
    }

    @Test
    void shouldNotMarkATieAndShouldShowAPeerThatStalled() {
        final Pairs<Double> pairs = new Pairs<>("peer", List.of(8.0, 9.0, 9.0), List.of(10.0, 10.0, 0.0));

        table.row("rate", new Samples<>(pairs.ours(), List.of(pairs)), Figure.rate(Double::doubleValue));

        assertThat(table.toString()).endsWith("| peer | 0.9 (0.8-infinite) |\n");
    }
}
