/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;

/** One kind of traffic is lost between two members only. The work must go on, and one of the two must be named. */
final class PathFault implements Episode {
    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final NodeId from = stage.anyOf(nodes);
        final NodeId to = stage.anyOf(nodes.minus(from));
        final FrameStream stream = stage.anyOf(List.of(FrameStream.DATA, FrameStream.CONTROL));
        stage.findings().tell(stream + " is lost from node " + from + " to node " + to);
        stage.cluster()
                .act(new Action.Degrade(
                        NodeSet.of(from), NodeSet.of(to), List.of(stream), LinkConditions.CALM.losing(1_000)));
        final NodeSet ends = NodeSet.of(from).plus(to);
        final Diagnoses diagnoses = new Diagnoses(stage, cast.operator(), nodes.minus(ends));
        diagnoses.expect(ends, TimeLimits.NAMING_OF_PATHS);
        // Either end may be excluded, with its clients.
        final Duration standstill = stage.limits().standstill(1, Duration.ZERO).plus(TimeLimits.CLIENT);
        final List<Instance> unaffected = cast.application().instances().stream()
                .filter(instance ->
                        instance.node().filter(node -> !ends.contains(node)).isPresent())
                .toList();
        final Progress progress = new Progress(stage, cast.application().workloadsOf(unaffected));
        while (!diagnoses.isComplete()) {
            progress.watch(Duration.ofSeconds(1), standstill, diagnoses::look);
        }
    }
}
