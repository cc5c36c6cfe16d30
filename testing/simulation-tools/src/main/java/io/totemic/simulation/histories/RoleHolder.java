/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.roles.Roles;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An application with roles, from when it opens them until it closes them or ends. Its listener is slow. */
final class RoleHolder implements Roles.Listener {

    private static final int CALL_MAX_MS = 300;

    /** The method of the listener that was called last for a workload. */
    enum Stage {
        RELEASED,
        STANDBY,
        ACTIVE
    }

    final NodeId node;
    final Roles roles;

    private final TotemicNode totemic;
    private final SimulatedCluster cluster;
    private final RoleLog log;
    private final Map<String, Stage> stages = new TreeMap<>();
    private final Map<String, Duration> calledAt = new TreeMap<>();
    private final Map<String, Duration> thrownAt = new TreeMap<>();
    private final Set<Stage> failing = EnumSet.noneOf(Stage.class);

    RoleHolder(final SimulatedCluster cluster, final RoleLog log, final TotemicNode totemic, final RoleModel model) {
        this.cluster = cluster;
        this.log = log;
        this.totemic = totemic;
        node = totemic.self();
        final ActorRef<Runnable> thread = totemic.services()
                .spawn(
                        Behaviors.receiveMessage(task -> {
                            task.run();
                            return Behaviors.same();
                        }),
                        "listener");
        final ActorRef<Runnable> delay = totemic.services()
                .spawn(
                        Behaviors.receive((context, task) -> {
                            context.scheduleOnce(
                                    Duration.ofMillis(1L + cluster.random().nextInt(CALL_MAX_MS)), thread, task);
                            return Behaviors.same();
                        }),
                        "listener-delay");
        roles = Roles.open(totemic, "it", model.workloads(), model.redundancyOf(node), this, delay::tell);
    }

    @Override
    public void onStandby(final String work) {
        enter(work, Stage.STANDBY);
    }

    @Override
    public void onActive(final String work, final Place token) {
        enter(work, Stage.ACTIVE);
    }

    @Override
    public void onReleased(final String work) {
        enter(work, Stage.RELEASED);
    }

    private void enter(final String work, final Stage stage) {
        log.onCall(this, work, stage);
        stages.put(work, stage);
        calledAt.put(work, cluster.now());
        if (stage == Stage.STANDBY) {
            thrownAt.remove(work);
        }
        if (failing.remove(stage)) {
            thrownAt.put(work, cluster.now());
            log.count("faults: listeners that threw");
            throw new IllegalStateException("planned by the history");
        }
    }

    /** The next call of this method throws. */
    void failAt(final Stage stage) {
        failing.add(stage);
    }

    void recover() {
        failing.clear();
    }

    boolean isAlive() {
        return cluster.up().contains(node) && cluster.totemic(node.value()).equals(totemic);
    }

    Stage stageOf(final String work) {
        return stages.getOrDefault(work, Stage.RELEASED);
    }

    Duration calledAt(final String work) {
        return calledAt.get(work);
    }

    /** Empty unless the listener has thrown since it last began to stand by. */
    Optional<Duration> thrownAt(final String work) {
        return Optional.ofNullable(thrownAt.get(work));
    }

    int load() {
        return Collections.frequency(stages.values(), Stage.ACTIVE);
    }

    Map<String, Place> tokens() {
        final Map<String, Place> tokens = new TreeMap<>();
        roles.workloads().forEach(work -> roles.token(work).ifPresent(token -> tokens.put(work, token)));
        return tokens;
    }

    @Override
    public String toString() {
        return "node " + node + " " + stages;
    }
}
