/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.schedule.FaultProfile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Some seeds of each fault profile, so that none can break unnoticed. */
@Tag("full")
@Tag("virtual")
final class EveryProfileTest {
    private static final int SEEDS = 3;
    private static final int NODES = 4;
    private static final long DURATION_NS = 15_000_000_000L;

    static Stream<String> profiles() {
        return FaultProfile.ALL.stream().map(FaultProfile::name);
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void shouldViolateNothing(final String profile) {
        try (Simulation simulation = new Simulation()) {
            for (int seed = 1; seed <= SEEDS; seed++) {
                final SimulationResult result =
                        simulation.run(FaultProfile.named(profile).scenario(seed, NODES, DURATION_NS));

                assertThat(result.violations()).as("seed %d", seed).isEmpty();
                assertThat(result.rings()).isPositive();
            }
        }
    }

    /** A ring heard only the occasional messages of a node outside, and broke up for it long after it had settled. */
    @Test
    void shouldSettleAlthoughACallerIsHeardOnlyNowAndThen() {
        assertPasses("missing-links", 750005480506L, 4);
    }

    /** The cluster shrank to one node, which restarted at once, while a removed node still had its lease. */
    @Test
    void shouldWaitForTheLeaseOfARemovedNodeAfterARestart() {
        assertPasses("rosters", 816692650865L, 3);
    }

    @Test
    void shouldAcceptALeaveThatIsStillInTheMailboxWhenItsNodeFails() {
        assertPasses("errors", 267042414151L, 4);
    }

    /** A node failed to receive while it held the token, and numbered its next frame from the same token. */
    @Test
    void shouldNotGiveOneSeqToTwoFramesAfterAFailureToReceive() {
        assertPasses("silence", 381470947180L, 3);
    }

    private static void assertPasses(final String profile, final long seed, final int nodes) {
        try (Simulation simulation = new Simulation()) {
            assertThat(simulation
                            .run(FaultProfile.named(profile).scenario(seed, nodes, 20_000_000_000L))
                            .violations())
                    .isEmpty();
        }
    }
}
