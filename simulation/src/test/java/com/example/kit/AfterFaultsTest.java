/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.Entry;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random faults do not fail a correct application, even if it has no threads. */
@Tag("full")
@Tag("virtual")
final class AfterFaultsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static void expectEntryAfter(final FaultProfile profile, final SimulatedCluster cluster) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "counts", MapSettings.ofDurable(String.class, Long.class)));
        cluster.start().await(maps.on(1).put("visits", 1L), LONG);

        cluster.injectFaults(profile, Duration.ofSeconds(20)).settle();

        assertThat(cluster.await(maps.on(1).get("visits"), LONG).map(Entry::value))
                .contains(1L);
    }

    /** This seed draws the whole mix of the profile. */
    @Test
    void shouldKeepADurableEntry() {
        Seeds.ofNodes(3).from(5).count(1).check(cluster -> expectEntryAfter(FaultProfile.CRASHES, cluster));
    }
}
