/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static io.totemic.simulation.ring.Runs.at;
import static io.totemic.simulation.schedule.Schedule.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.NodeSet;
import io.totemic.simulation.Simulation;
import io.totemic.simulation.SimulationOptions;
import io.totemic.simulation.SimulationResult;
import io.totemic.simulation.check.Trace;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Schedule;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Corosync issues 659, 750 and 760: two nodes do not hear each other, but both hear a third one, which brings them
 * together again and again. Here a node that does not fit into the ring is quarantined. Rings settle ({@code
 * Settling}), and become one again when the cut ends ({@code Liveness}).
 */
@Tag("virtual")
@Tag("full")
@Tag("virtual")
final class AsymmetricLinksTest {

    private static final Duration CUT = Duration.ofSeconds(4);
    private static final Duration MINUTE_LATER = CUT.plusMinutes(1);

    /** Time for the loss of the token, one round of consensus, and a merge of the rings that hear each other. */
    private static final Duration REST = Duration.ofSeconds(8);

    @Test
    void shouldComeToRestWhileTwoOfThreeDoNotHearEachOther() {
        final List<Run> runs = Runs.of(3, MINUTE_LATER)
                .seeds(6)
                .of(traffic(3)
                        .at(CUT)
                        .cut(nodes(1), nodes(3))
                        .cut(nodes(3), nodes(1))
                        .build());

        for (final Run run : runs) {
            assertRest(run, 3);
            assertThat(lastRing(run, 2)).as("seed %d", run.seed()).isIn(nodes(1, 2), nodes(2, 3));
            assertGoesOn(run, 2, Duration.ofSeconds(8));
        }
    }

    @Test
    void shouldComeToRestWhileOneOfThreeIsNotHeardByAnother() {
        final List<Run> runs = Runs.of(3, MINUTE_LATER)
                .seeds(6)
                .of(traffic(3).at(CUT).cut(nodes(3), nodes(1)).build());

        for (final Run run : runs) {
            assertRest(run, 3);
            assertThat(lastRing(run, 2)).as("seed %d", run.seed()).isIn(nodes(1, 2), nodes(2, 3));
            assertGoesOn(run, 2, Duration.ofSeconds(8));
        }
    }

    @Test
    void shouldComeToRestWhileTwoOfFiveDoNotHearEachOther() {
        final List<Run> runs = Runs.of(5, MINUTE_LATER)
                .seeds(6)
                .of(traffic(5)
                        .at(CUT)
                        .cut(nodes(1), nodes(5))
                        .cut(nodes(5), nodes(1))
                        .build());

        for (final Run run : runs) {
            assertRest(run, 5);
            assertThat(lastRing(run, 2)).as("seed %d", run.seed()).isIn(nodes(1, 2, 3, 4), nodes(2, 3, 4, 5));
            assertGoesOn(run, 2, Duration.ofSeconds(8));
        }
    }

    /**
     * A link that is up for 3 s and down for 3.5 s. Without a quarantine each cycle would cost two rings; here cycles
     * that have an effect become rare.
     */
    @Test
    void shouldDampALinkThatComesAndGoes() {
        final Duration end = Duration.ofSeconds(304);
        final Schedule.Builder schedule = traffic(3);
        for (Duration down = CUT; down.compareTo(end.minusSeconds(7)) < 0; down = down.plusMillis(6_500)) {
            schedule.at(down)
                    .cut(nodes(1), nodes(3))
                    .cut(nodes(3), nodes(1))
                    .at(down.plusMillis(3_500))
                    .mend(nodes(1), nodes(3))
                    .mend(nodes(3), nodes(1));
        }
        final List<Run> runs = Runs.of(3, end).seeds(3).of(schedule.build());

        for (final Run run : runs) {
            assertThat(run.ringsOf(2, CUT, CUT.plusSeconds(60)))
                    .as("seed %d: it is tried at once a few times", run.seed())
                    .hasSizeGreaterThan(10);
            assertThat(run.ringsOf(2, end.minusSeconds(180), end))
                    .as("seed %d: then about once a minute", run.seed())
                    .hasSizeLessThan(10);
        }
    }

    @Test
    @Tag("slow")
    void shouldComeToRestUnderAnyPatternAndHealAfterIt() {
        assertRestUnderPatterns(1, 60);
    }

    @Test
    @Tag("slow")
    void shouldComeToRestUnderMorePatterns() {
        assertRestUnderPatterns(61, 240);
    }

    /** Each seed is a pattern of missing directions. {@code Settling} and {@code Liveness} are among the checkers. */
    private static void assertRestUnderPatterns(final int firstSeed, final int lastSeed) {
        try (Simulation simulation = new Simulation()) {
            for (int seed = firstSeed; seed <= lastSeed; seed++) {
                final SimulationOptions options =
                        new SimulationOptions(3 + seed % 5, 30_000_000_000L, FaultProfile.MISSING_LINKS);
                final SimulationResult result = simulation.run(seed, options);
                assertThat(result.violations()).as("seed %d", seed).isEmpty();
            }
        }
    }

    /** Two nodes that miss each other both wanted the same ring, and the one that was not chosen spoilt each merge. */
    @Test
    void shouldLetARingMergeWithOneOfTwoNodesThatWantIt() {
        try (Simulation simulation = new Simulation()) {
            final SimulationOptions options = new SimulationOptions(7, 20_000_000_000L, FaultProfile.SILENT_LINKS);
            assertThat(simulation.run(407401191299L, options).violations()).isEmpty();
        }
    }

    /** In seed 8, a slow disk finishes its write just after its node has confessed to waiting for it. */
    @Test
    void shouldComeToRestWithSilenceToo() {
        try (Simulation simulation = new Simulation()) {
            final SimulationOptions options = new SimulationOptions(5, 20_000_000_000L, FaultProfile.SILENT_LINKS);
            for (int seed = 1; seed <= 8; seed++) {
                assertThat(simulation.run(seed, options).violations())
                        .as("seed %d", seed)
                        .isEmpty();
            }
        }
    }

    private static NodeSet lastRing(final Run run, final int node) {
        final List<Trace.RingInstalled> rings = run.ringsOf(node, Duration.ZERO, MINUTE_LATER);
        return rings.get(rings.size() - 1).members();
    }

    private static void assertRest(final Run run, final int nodes) {
        for (int node = 1; node <= nodes; node++) {
            assertThat(run.ringsOf(node, CUT.plus(REST), MINUTE_LATER))
                    .as("seed %d, node %d", run.seed(), node)
                    .isEmpty();
        }
    }

    /** During the minute, {@code node} never waits longer than {@code within} for a message. */
    private static void assertGoesOn(final Run run, final int node, final Duration within) {
        assertThat(run.longestSilence(Run.process(node, 1), CUT, MINUTE_LATER))
                .as("seed %d, node %d: longest time without a message", run.seed(), node)
                .isLessThan(within);
    }

    private static Schedule.Builder traffic(final int nodes) {
        return Runs.traffic(nodes, at(3_000), MINUTE_LATER, Duration.ofMillis(200), 3);
    }
}
