/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.totemic.systemtests.harness.Ratios;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class TurnsTest {
    private static final Figure<Double> RATE = Figure.rate(Double::doubleValue);

    private final Report report = new Report("turns");
    private final StringBuilder order = new StringBuilder();
    private final Random random = new Random(1);
    private double speed = 1;

    @Test
    void shouldGiveEachPeerAdjacentTurnsInAlternatingOrder() throws InterruptedException {
        final Samples<Integer> samples = turns(3).take("order", List.of(noting("A"), noting("b"), noting("c")));

        assertThat(order).hasToString("Abc" + "AbAc" + "bAcA" + "AbAc");
        assertThat(samples.pairs())
                .containsExactly(
                        new Pairs<>("b", List.of(4, 9, 12), List.of(5, 8, 13)),
                        new Pairs<>("c", List.of(6, 11, 14), List.of(7, 10, 15)));
    }

    @Test
    void shouldMeasureASideWithoutPeersAndNotCountItsFirstTurn() throws InterruptedException {
        assertThat(turns(3).take("alone", List.of(noting("A"))).of(0)).containsExactly(2, 3, 4);
    }

    @Test
    void shouldFindEqualSidesEqualOnAHostThatKeepsSlowingDown() throws InterruptedException {
        assertThat(compare(1, () -> speed *= 0.95).median()).isCloseTo(1, within(0.005));
    }

    @Test
    void shouldFindEqualSidesEqualOnAnErraticHost() throws InterruptedException {
        final Ratios ratios = compare(1, this::erraticSpeed);
        turns(1).claimAtLeast(0.95, ratios, "equal");

        assertThat(ratios.median()).isCloseTo(1, within(0.03));
        assertThat(report.end()).isZero();
    }

    @Test
    void shouldSeeALossOfTenPercentOnAnErraticHost() throws InterruptedException {
        final Ratios ratios = compare(0.9, this::erraticSpeed);
        turns(1).claimAtLeast(0.95, ratios, "planted");

        assertThat(ratios.median()).isCloseTo(0.9, within(0.03));
        assertThatThrownBy(report::end).isInstanceOf(ScenarioFailure.class).hasMessageContaining("planted");
    }

    @Test
    void shouldNotFailUnlessTheSpreadSupportsIt() {
        turns(1).claimAtLeast(0.95, Ratios.of(0.7, 0.8, 0.85, 0.88, 0.9, 0.92, 1.0, 1.2), "noisy");
        turns(1).claimAtLeast(0.95, Ratios.of(0.8, 0.8, 0.8, 0.8, 0.8), "too few");

        assertThat(report.end()).isZero();
    }

    @Test
    void shouldBoundTheSpreadByTheRanksOfTheSignTest() {
        assertThat(ranks(8)).isEqualTo(new Ratios(4.5, 1, 8, 8));
        assertThat(ranks(9)).isEqualTo(new Ratios(5, 2, 8, 9));
        assertThat(ranks(20)).isEqualTo(new Ratios(10.5, 6, 15, 20));
        assertThat(ranks(100)).isEqualTo(new Ratios(50.5, 40, 61, 100));
    }

    private static Ratios ranks(final int pairs) {
        return Ratios.of(IntStream.range(0, pairs).mapToDouble(i -> pairs - i).toArray());
    }

    /** The speed wanders, and every tenth turn or so loses half of it to a neighbour. */
    private double erraticSpeed() {
        speed *= Math.exp(0.05 * random.nextGaussian());
        return random.nextInt(10) == 0 ? speed / 2 : speed;
    }

    private Ratios compare(final double ownFactor, final DoubleSupplier host) throws InterruptedException {
        final Side<Double> own = new Side<>("own", List.of(), seconds -> ownFactor * host.getAsDouble());
        final Side<Double> peer = new Side<>("peer", List.of(), seconds -> host.getAsDouble());
        return turns(60).take("rates", List.of(own, peer)).ratios(RATE);
    }

    /** Its result is the number of the turn. */
    private Side<Integer> noting(final String name) {
        return new Side<>(name, List.of(), seconds -> order.append(name).length());
    }

    private Turns turns(final int rounds) {
        return new Turns(rounds, Turns.SECONDS, 0, report);
    }
}
