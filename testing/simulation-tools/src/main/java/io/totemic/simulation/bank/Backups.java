/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import io.totemic.Replicas;
import io.totemic.memory.FrozenState;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.simulation.SimulatedHost;
import io.totemic.simulation.application.StateCommands;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.Cut;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaCommand;
import io.totemic.spi.ReplicaRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Takes backups, one at a time and whatever the cluster is going through. Simulated replicas take no time, so one of
 * them is asked later than the others, as if it were busy.
 */
final class Backups {
    /** The store, the queue and the topic. */
    static final int STATES = 3;

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final int LATE_MAX_MS = 400;
    private static final String SILENT = "silent";

    /** {@code began} is a time of the {@link Ledger}. */
    record Taken(long began, List<StateCommands.Saved> states) {}

    private final class Attempt {
        private final Cut cut = new Cut();
        private final Duration lateUntil = cluster.now().plusMillis(random.nextInt(LATE_MAX_MS));
        private final List<CompletableFuture<ReplicaCommand.Exported>> exports = new ArrayList<>();
        private final ReplicaRegistry registry;
        private final ReplicaRegistry.Registration ofSilent;
        private final String late;
        private final long began;

        private Attempt(final ReplicaRegistry registry, final List<String> groups, final long began) {
            this.registry = registry;
            this.began = began;
            final List<String> early = new ArrayList<>(groups);
            late = early.set(random.nextInt(STATES), SILENT);
            // A replica that never answers keeps the cut open until the late one is asked.
            ofSilent = registry.register(SILENT, silent);
            ofSilent.status(true, "");
            registry.export(early, cut).forEach((group, export) -> {
                if (!group.equals(SILENT)) {
                    exports.add(export);
                }
            });
        }

        /** Returns whether it is over. */
        private boolean step() {
            if (exports.size() < STATES && cluster.now().compareTo(lateUntil) >= 0) {
                exports.add(registry.export(List.of(late), cut).get(late));
            }
            if (cluster.now().compareTo(lateUntil.plus(PATIENCE)) >= 0) {
                exports.forEach(export -> export.cancel(false));
            }
            if (exports.size() < STATES || !exports.stream().allMatch(CompletableFuture::isDone)) {
                return false;
            }
            ofSilent.close();
            final List<StateCommands.Saved> states = exports.stream()
                    .filter(export -> !export.isCompletedExceptionally())
                    .map(export -> save(export.join()))
                    .toList();
            if (states.size() == STATES) {
                taken.add(new Taken(began, states));
            }
            return true;
        }
    }

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final ActorRef<ReplicaCommand> silent;
    private final List<Taken> taken = new ArrayList<>();

    /** Null between two backups. */
    private Attempt underWay;

    Backups(final SimulatedCluster cluster, final SplittableRandom random) {
        this.cluster = cluster;
        this.random = random;
        silent = cluster.probe(ReplicaCommand.class).ref();
    }

    List<Taken> taken() {
        return List.copyOf(taken);
    }

    /** The groups of the durable states that serve on this node. */
    List<String> servingOn(final NodeId node) {
        return cluster.view(node.value()).isUp()
                ? cluster.totemic(node.value()).replicas().status().stream()
                        .filter(Replicas.Status::isServing)
                        .map(Replicas.Status::group)
                        .filter(StateCommands::isDurable)
                        .toList()
                : List.of();
    }

    /** Does nothing unless the node serves, and no other backup is under way. */
    void begin(final NodeId node, final long now) {
        final List<String> groups = servingOn(node);
        if (underWay == null && groups.size() == STATES) {
            underWay =
                    new Attempt(NodeServices.of(cluster.totemic(node.value())).registry(), groups, now);
        }
    }

    void step() {
        if (underWay != null && underWay.step()) {
            underWay = null;
        }
    }

    private StateCommands.Saved save(final ReplicaCommand.Exported exported) {
        final StateLabel label = StateLabel.decode(exported.label());
        try (FrozenState state = exported.state()) {
            return new StateCommands.Saved(
                    label.group(),
                    label.version(),
                    state.encode().takeRest(),
                    cluster.wallClocks().now().toEpochMilli());
        }
    }

    /** All nodes must be down. */
    void restore(final Taken backup) {
        cluster.trace().quorum().endContinuity();
        for (final NodeId node : cluster.all()) {
            final SimulatedHost host = cluster.host(node.value());
            StateCommands.setAside(host, node);
            StateCommands.restore(host, node, backup.states);
        }
    }
}
