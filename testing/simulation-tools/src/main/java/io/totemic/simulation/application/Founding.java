/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.map.SharedMap;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A majority of the keepers begins a map. Then one of them loses its disk, the others fail, and the keepers that were
 * absent return. Those are a majority too, but must not take the map for new.
 */
final class Founding implements Episode {

    /** Keepers take their census a second or two after all have come. */
    private static final Duration CENSUS = Duration.ofSeconds(3);

    private static final Duration TEMPTED_FOR = Duration.ofSeconds(12);

    @Override
    public boolean isPossible(final Stage stage) {
        return stage.setup().hasOnlyKeepers();
    }

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final NodeSet absent = stage.someOf(nodes, (nodes.size() - 1) / 2);
        final String name = "founded at " + stage.now().toMillis();
        stage.runFor(CENSUS);
        nodes.forEach(node -> checkCensus(stage, node));
        stage.findings().tell("nodes " + absent + " fail");
        stage.hosts().crash(absent);
        stage.runFor(stage.limits().standstill(1, Duration.ZERO));
        stage.resultOf(mapOf(cast, name).put("", "written"));
        if (stage.isDrawn(3)) {
            stage.findings().tell("they return while as many others fail");
            stage.hosts().crash(stage.someOf(nodes.minus(absent), absent.size()));
            stage.hosts().start(absent);
            stage.runFor(stage.limits().standstill(1, Duration.ZERO));
            stage.resultOf(mapOf(cast, name).put("other", "written"));
        } else {
            final NodeId emptied = stage.anyOf(nodes.minus(absent));
            stage.findings().tell("the others fail, and node " + emptied + " loses its disk");
            stage.hosts().crash(nodes.minus(absent));
            stage.runFor(stage.limits().exclusion());
            stage.hosts().start(absent);
            cast.operator().reinstall(emptied);
            stage.hosts().start(NodeSet.of(emptied));
        }
        final CompletableFuture<Boolean> isMissed = mapOf(cast, name)
                .get("")
                .handle((entry, failure) -> failure == null && entry.isEmpty())
                .toCompletableFuture();
        stage.runFor(TEMPTED_FOR);
        cast.checkpoint().pass();
        final SharedMap<String, String> map = mapOf(cast, name);
        stage.findings()
                .check(
                        !stage.resultOf(isMissed) && stage.resultOf(map.get("")).isPresent(),
                        () -> "Survival: the map that a majority has begun has lost its entry");
        stage.resultOf(map.destroy());
    }

    private static void checkCensus(final Stage stage, final NodeId node) {
        stage.findings()
                .check(
                        NodeServices.of(stage.totemic(node))
                                .resources()
                                .lives()
                                .census()
                                .isPresent(),
                        () -> "Progress: node " + node + " has taken no census, although all nodes are on its ring");
    }

    /** A new client, whose first call would create the map. */
    private static SharedMap<String, String> mapOf(final Cast cast, final String name) {
        return cast.stage().cluster().client().totemic().map(name, String.class, String.class);
    }
}
