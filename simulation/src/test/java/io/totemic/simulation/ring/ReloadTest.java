/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.ring;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.RunRecord;
import io.totemic.simulation.Simulation;
import io.totemic.simulation.schedule.FaultProfile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Configuration files that are reloaded while the network splits and nodes crash. */
@Tag("full")
@Tag("virtual")
final class ReloadTest {

    private static final long DURATION_NS = 8_000_000_000L;

    /**
     * With seed 11308 a node made up for a reload after it had contributed to the synchronisation of its ring, so that
     * a node that had just started did not learn of that reload.
     */
    @Test
    void shouldChangeAllFilesOrNone() {
        try (Simulation simulation = new Simulation()) {
            long made = 0;
            for (long seed = 11_300; seed < 11_330; seed++) {
                final RunRecord run = simulation.record(FaultProfile.RELOAD.scenario(seed, 3, DURATION_NS));
                assertThat(run.result().violations()).as("seed %d", seed).isEmpty();
                made += run.trace().reloads().made();
            }
            assertThat(made).isGreaterThan(50);
        }
    }
}
