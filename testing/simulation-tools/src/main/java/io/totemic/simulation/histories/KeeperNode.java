/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.keeper.Keeper;
import io.totemic.map.engine.EntryView;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.Content;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** The node of a history that runs a keeper in place of the application. */
final class KeeperNode {

    private static final Duration INTERVAL = Duration.ofMillis(50);

    private record Look() {}

    private KeeperNode() {}

    /** Any one node. */
    static NodeSet of(final SimulatedCluster cluster) {
        return SimulatedCluster.nodes(
                1 + Math.floorMod(cluster.seed(), cluster.all().size()));
    }

    /** The revision of each entry of this map, by its encoded key; empty unless the replica on the node serves. */
    static Optional<Map<String, String>> revisionsOn(final TotemicNode node, final String map) {
        return served(node, map)
                .map(entries -> entries.lists()
                        .get("entries")
                        .apply("")
                        .collect(Collectors.toMap(
                                Content.Row::position,
                                row -> ((EntryView) row.view().apply(new Content.Display(undecoded -> "", true)))
                                        .revision())));
    }

    static boolean serves(final TotemicNode node, final String map) {
        return served(node, map).isPresent();
    }

    private static Optional<Content.Lists> served(final TotemicNode node, final String map) {
        final Replicas.Status serving = new Replicas.Status("totemic.map/" + map, true, "");
        return NodeServices.of(node).registry().inspect().stream()
                .filter(replica -> replica.status().equals(serving))
                .findFirst()
                .map(replica -> (Content.Lists) replica.content());
    }

    /** Starts a keeper, and runs {@code onServing} again and again while its replica of this map serves. */
    static void start(final TotemicNode node, final String map, final Runnable onServing) {
        Keeper.start(node);
        final Behavior<Look> watcher = Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(new Look(), INTERVAL);
            return Behaviors.receiveMessage(look -> {
                if (serves(node, map)) {
                    onServing.run();
                }
                return Behaviors.same();
            });
        });
        node.services().spawn(watcher, "keeper-watcher");
    }
}
