/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;

/** Any nodes, links and clients fail for a while, as in one of the fault profiles. Only safety is demanded. */
final class Turmoil implements Episode {
    private static final Duration LENGTH = Duration.ofSeconds(8);

    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final SimulatedCluster cluster = stage.cluster();
        final FaultProfile profile = stage.isDrawn(2) ? FaultProfile.DEFAULT : stage.anyOf(FaultProfile.ALL);
        final Scenario scenario =
                profile.scenario(stage.random().nextLong(), cluster.all().size(), LENGTH.toNanos());
        stage.findings().tell("the faults of profile " + profile.name());
        final Duration began = stage.now();
        cluster.degrade(cluster.all(), cluster.all(), scenario.network());
        for (final Step step : scenario.schedule().steps()) {
            if (isOfMachines(step.action())) {
                stage.runFor(began.plusNanos(step.atNs()).minus(stage.now()));
                inject(stage, step.action());
                addFault(cast);
            }
        }
        stage.runFor(began.plus(LENGTH).minus(stage.now()));
    }

    /** Files, votes and builds are left to the operator. A clock that jumps breaks an assumption of leases. */
    private static boolean isOfMachines(final Action action) {
        return !(action.isWork()
                || action.isOfMember()
                || action instanceof Action.LoseDisk
                || action instanceof Action.StoreRing
                || action instanceof Action.JumpClock);
    }

    private static void inject(final Stage stage, final Action action) {
        stage.findings().count("faults: in a turmoil");
        switch (action) {
            case Action.Start start ->
                stage.hosts().start(NodeSet.of(start.node()).and(stage.hosts().nodes()));
            case Action.Pause pause -> stage.hosts().pause(pause.node(), Duration.ofNanos(pause.durationNs()));
            case Action.Leave leave -> stage.cluster().leave(leave.node().value());
            default -> stage.cluster().act(action);
        }
    }

    /** The profiles know neither clients nor replicas. */
    private static void addFault(final Cast cast) {
        final Stage stage = cast.stage();
        final int node = stage.anyOf(stage.hosts().nodes()).value();
        switch (stage.random().nextInt(12)) {
            case 0, 1 ->
                cast.application().disturb(stage.anyOf(cast.application().clients()));
            case 2 -> stage.cluster().blockReplicas(node);
            case 3 -> stage.cluster().blockReplicaDispatcher(node);
            case 4 -> stage.cluster().failDurableWrites(node);
            case 5, 6 -> stage.cluster().unblockReplicas(node);
            case 7 -> cast.application().nodes().forEach(instance -> instance.setListenersHanging(stage.isDrawn(3)));
            default -> cast.sideFault().run();
        }
    }
}
