/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.time.Duration;

/** All hosts lose their power, and a minority may find its files damaged. A bare majority returns first. */
final class PowerFailure implements Episode {
    private static final Duration APART_MAX = Duration.ofMillis(5);
    private static final Duration DARK_MAX = Duration.ofSeconds(3);

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        if (stage.isDrawn(2)) {
            final NodeId node = stage.anyOf(nodes);
            stage.findings().tell("the syncs of node " + node + " fail");
            stage.cluster().failDurableWrites(node.value()).runFor(stage.upTo(DARK_MAX));
        }
        while (!stage.cluster().up().isEmpty()) {
            stage.cluster().crash(stage.anyOf(stage.cluster().up()).value()).runFor(stage.upTo(APART_MAX));
        }
        stage.hosts().heal();
        if (stage.isDrawn(2)) {
            final NodeId node = stage.anyOf(nodes);
            stage.findings().tell("the files of node " + node + " are damaged");
            stage.cluster().damageDurableState(node.value());
        }
        stage.runFor(stage.upTo(DARK_MAX));
        stage.hosts().start(stage.someOf(nodes, nodes.size() / 2 + 1));
        stage.runFor(stage.upTo(DARK_MAX));
    }
}
