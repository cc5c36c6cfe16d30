/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.TotemicNode;
import io.totemic.simulation.kit.Seeds;
import io.totemic.singleton.ClusterSingleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
@Tag("virtual")
final class PausedSingletonTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    private static Behavior<ClusterSingleton.Command<Integer>> ticking(
            final TotemicNode node, final List<Integer> ticks) {
        return ClusterSingleton.create(
                node,
                "clock",
                () -> Behaviors.withTimers(timers -> {
                    timers.startTimerWithFixedDelay(node.self().value(), Duration.ofMillis(100));
                    return Behaviors.receiveMessage(id -> {
                        ticks.add(id);
                        return Behaviors.same();
                    });
                }));
    }

    @Test
    void shouldHandleNoMessageAfterAPauseInWhichAnotherNodeHasTakenOver() {
        Seeds.ofNodes(3).count(3).totem("totemic.silence", "900").check(cluster -> {
            final List<Integer> ticks = new ArrayList<>();
            cluster.spawnOnEach("clock", node -> ticking(node, ticks));
            cluster.start().runUntil(() -> !ticks.isEmpty(), LONG);
            final int paused = ticks.get(0);
            ticks.clear();

            cluster.pause(paused, Duration.ofSeconds(5)).runFor(Duration.ofSeconds(10));

            assertThat(ticks).isNotEmpty().doesNotContain(paused);
        });
    }
}
