/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

final class SimulatedSystemTest {
    /** Otherwise a seed could fail because of the seeds that have run before it, and pass its replay. */
    @Test
    void shouldFreeTheNameOfAnActorThatTheLastRunHasLeftBehind() {
        try (SimulatedSystem system = new SimulatedSystem()) {
            system.begin(1, 1_000);
            final ActorRef<String> left = system.spawn(Behaviors.<String>ignore(), "late");
            system.scheduling().drainTasks();

            system.begin(2, 1_000);

            assertThat(system.spawn(Behaviors.<String>ignore(), "late").path().name())
                    .isEqualTo(left.path().name());
        }
    }
}
