/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;

/** The nodes restart one after the other, each with the current build. So this is also the rolling upgrade. */
final class RollingRestart implements Episode {
    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        stage.cluster().all().forEach(host -> stage.cluster().act(new Action.Build(host, Level.CURRENT)));
        for (NodeSet left = stage.hosts().nodes(); !left.isEmpty(); ) {
            final NodeId node = stage.anyOf(left);
            left = left.minus(node);
            stage.findings().tell("restart of node " + node);
            stage.cluster().leave(node.value()).start(node.value());
            cast.operator().awaitReady();
        }
    }
}
