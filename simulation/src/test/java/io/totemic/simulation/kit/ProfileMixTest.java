/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ProfileMixTest {

    @Test
    void shouldDrawFaultsWithoutTrafficOrOlderBuildsAndLeaveAMajorityItsDisks() {
        final ProfileMix mix =
                new ProfileMix(SimulatedCluster.nodes(1, 2, 3), ClusterSettings.withShortTimeouts(3, new TreeMap<>()));
        final List<Action> all = new ArrayList<>();
        for (int seed = 1; seed <= 50; seed++) {
            final List<Step> steps = mix.draw(
                    FaultProfile.DEFAULT,
                    new SplittableRandom(seed),
                    Duration.ofSeconds(20).toNanos());
            assertThat(steps).anyMatch(step -> step.atNs() > 0 && !(step.action() instanceof Action.Start));
            steps.forEach(step -> all.add(step.action()));
        }

        assertThat(all).noneMatch(Action::isWork);
        assertThat(all.stream().filter(Action.LoseDisk.class::isInstance).distinct())
                .hasSize(1);
    }
}
