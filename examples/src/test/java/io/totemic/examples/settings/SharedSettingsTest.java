/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.examples.Services;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.ReplicatedMap.Watch;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;

@Tag("full")
@Tag("virtual")
final class SharedSettingsTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    @SimulatedTest(nodes = 3, seeds = 2)
    void shouldChangeTogetherOnAllNodes(final SimulatedCluster cluster) {
        final List<String> screen = new ArrayList<>();
        final ServicePerNode<ReplicatedMap<String, String>> maps =
                cluster.openOnEach(node -> ReplicatedMap.open(node, "settings", SharedSettings.MAP));
        cluster.start().awaitOneRing().runFor(SOON);
        final SharedSettings settings = new SharedSettings(maps.on(1));
        assertThat(cluster.await(settings.change("limit=100 unit=ms"), SOON)).isTrue();
        cluster.runFor(SOON);
        maps.on(3).actor().tell(new Watch<>(cluster.spawn(3, "watcher", node -> SharedSettings.watcher(screen::add))));
        cluster.runFor(SOON);

        cluster.await(settings.change("limit=2 unit=s"), SOON);
        cluster.await(settings.change("limit="), SOON);
        cluster.runFor(SOON);

        assertThat(screen)
                .containsExactly(
                        "settings: limit=100 unit=ms",
                        "changed [limit, unit]: limit=2 unit=s",
                        "changed [limit]: unit=s");
        assertThat(settings.get("unit", "ms")).isEqualTo("s");
        assertThat(settings.get("limit", "10")).isEqualTo("10");
    }

    @SimulatedTest(nodes = 3, seeds = 3, systemPerNode = true)
    void shouldNeverShowHalfAChange(final SimulatedCluster cluster) {
        final Services<SharedSettings> all = new Services<>(
                cluster,
                SOON,
                totemic -> new SharedSettings(ReplicatedMap.open(totemic, "settings", SharedSettings.MAP)));
        final Set<String> seen = new TreeSet<>();
        all.repeat(settings -> {
            final var current = settings.current();
            assertThat(current.get("least")).isEqualTo(current.get("most"));
            seen.add(settings.get("least", ""));
            final int value = cluster.random().nextInt();
            settings.change("least=" + value + " most=" + value);
        });

        all.disturb();
        all.repeat(settings -> {});
        cluster.runFor(SOON);

        final var last = all.on(1).current().toMap();
        all.failPower();

        assertThat(seen).hasSizeGreaterThan(20);
        assertThat(last)
                .isEqualTo(all.on(2).current().toMap())
                .isEqualTo(all.on(3).current().toMap());
    }
}
