/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.commands;

import static io.totemic.simulation.kit.SimulatedCluster.nodes;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.kit.Seeds;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.BadPorts;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.PortConditions;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/**
 * Node 3 catches up on 300 KB through a port that is filled to 147 %, while node 5 slows the token by 250 ms. Only a
 * few pieces of each burst pass, and a member sends one burst in a rotation. The healthy node 2 restarts meanwhile, and
 * has to wait for that transfer.
 */
final class StateThroughAFullPort {

    /** What the history sick-pairs allows for a restart with these timers and this delay. */
    private static final Duration ALLOWED = Duration.ofSeconds(32);

    private static final Duration HANG = Duration.ofMinutes(3);

    private StateThroughAFullPort() {}

    /** Returns the violations. */
    static List<String> run(final long seed) {
        final TreeSet<Duration> waits = new TreeSet<>();
        Seeds.ofNodes(5)
                .from(seed)
                .count(1)
                .totem("token", "3000")
                .totem("token_coefficient", "650")
                .totem("netmtu", BadPorts.LONG_FRAMES)
                .totem("totemic.silence", "900")
                .check(cluster -> waits.add(timeOfTheRestart(cluster)));
        return waits.tailSet(ALLOWED, false).stream()
                .map(wait -> "Service: node 2 serves " + wait + " after its restart")
                .toList();
    }

    private static Duration timeOfTheRestart(final SimulatedCluster cluster) {
        final var maps = cluster.openOnEach(
                node -> ReplicatedMap.open(node, "orders", MapSettings.ofDurable(String.class, String.class)));
        cluster.start().awaitOneRing().await(maps.on(1).put("first", ""), HANG);
        cluster.kill(3).await(maps.on(1).put("long", "x".repeat(300_000)), HANG);
        cluster.congest(3, PortConditions.slow(100, 64 * 1024).filledTo(147))
                .degrade(nodes(5), nodes(1, 2, 3, 4), LinkConditions.CALM.delaying(250_000_000L, 500_000L));
        cluster.start(3).awaitOneRing(HANG).runFor(Duration.ofSeconds(1));

        final Duration began = cluster.restart(2).now();
        cluster.runUntil(
                () -> cluster.view(2).isQuorate()
                        && cluster.totemic(2).replicas().areServing(),
                HANG);
        return cluster.heal().now().minus(began);
    }
}
