/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.ProtocolActor;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.ThrownError;
import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An error that is thrown in the middle of a step ends the node as a crash does. */
class ThrownErrorTest {

    private static final long SECOND_NS = 1_000_000_000L;

    @ParameterizedTest
    @EnumSource(ThrownError.class)
    @Tag("full")
    @Tag("virtual")
    void shouldEndTheNodeThatAnErrorIsThrownIn(final ThrownError error) {
        final Schedule.Builder schedule = Schedule.builder().start(1, 2, 3);
        for (int i = 0; i < 8; i++) {
            schedule.after(Duration.ofSeconds(1)).send(1 + i % 3, 20, 2_000);
            if (i == 3) {
                schedule.throwError(2, error, ProtocolActor.TRACKER, 7);
            } else if (i == 6) {
                schedule.start(2);
            }
        }
        try (Simulation simulation = new Simulation()) {
            for (int seed = 1; seed <= 5; seed++) {
                final SimulationResult result = simulation.run(new Scenario(
                        seed, 3, 10 * SECOND_NS, LinkConditions.CALM, new TreeMap<>(), 0, schedule.build()));

                assertThat(result.violations()).isEmpty();
                assertThat(result.errors().total()).isEqualTo(1);
            }
        }
    }
}
