/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeSet;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** A minority of the nodes has lasting faults. The others must go on meanwhile, and must name the sick nodes. */
final class MinorityFault implements Episode {
    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final NodeSet nodes = stage.hosts().nodes();
        final NodeSet victims = stage.someOf(nodes, nodes.size() >= 5 && stage.isDrawn(3) ? 2 : 1);
        final Predicate<Instance> isAffected = instance ->
                instance.node().filter(node -> !victims.contains(node)).isEmpty();
        final Progress progress = new Progress(
                stage,
                cast.application()
                        .workloadsOf(cast.application().instances().stream()
                                .filter(isAffected.negate())
                                .toList()));
        final boolean hasAffectedClients = cast.application().clients().stream().anyMatch(isAffected);
        final List<Ailment> ailments = victims.asList().stream()
                .map(node -> Ailment.inflict(stage, node))
                .toList();
        final Diagnoses diagnoses = new Diagnoses(stage, cast.operator(), nodes.minus(victims));
        // The fault of a second node may hide that of the first.
        if (victims.size() == 1) {
            ailments.get(0).naming().ifPresent(within -> diagnoses.expect(victims, within));
        }
        final int exclusions = ailments.stream().mapToInt(Ailment::exclusions).sum();
        final Duration distance = ailments.stream().map(Ailment::distance).reduce(Duration.ZERO, Duration::plus);
        final Duration standstill = stage.limits()
                .standstill(exclusions, distance)
                .plus(hasAffectedClients ? TimeLimits.CLIENT : Duration.ZERO);
        progress.watch(stage.limits().exclusion().plus(stage.limits().takeover()), standstill, diagnoses::look);
        while (!diagnoses.isComplete()) {
            progress.watch(Duration.ofSeconds(1), standstill, diagnoses::look);
        }
    }
}
