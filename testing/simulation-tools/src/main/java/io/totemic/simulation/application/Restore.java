/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.Replicas;
import io.totemic.TotemicNode;
import io.totemic.memory.FrozenState;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.simulation.SimulatedHost;
import io.totemic.spi.NodeServices;
import io.totemic.spi.ReplicaCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The operator takes a backup under load, and later restores it into a new cluster on any of the hosts. */
final class Restore implements Episode {
    private static final Duration LATER_MAX = Duration.ofSeconds(3);

    /** The format in which a replica exports its label. */
    @Override
    public void play(final Cast cast) {
        final Stage stage = cast.stage();
        final Hosts hosts = stage.hosts();
        final NodeId source = stage.anyOf(hosts.nodes());
        final Optional<List<StateCommands.Saved>> earlier =
                mixesUpBackups(stage) ? Optional.of(backUp(cast, source)) : Optional.empty();
        earlier.ifPresent(any -> stage.runFor(LATER_MAX));
        final Duration began = stage.now();
        final List<StateCommands.Saved> backup = backUp(cast, source);
        stage.runFor(stage.upTo(LATER_MAX));
        if (stage.isDrawn(2)) {
            hosts.crash(hosts.nodes());
        } else {
            cast.operator().stop(hosts.nodes());
        }
        stage.runFor(stage.limits().takeover());
        cast.application().mayHaveLost(began);

        hosts.distribute(
                stage.isDrawn(2) ? hosts.nodes() : stage.someOf(stage.cluster().all(), Setup.NODES_MIN));
        stage.findings().tell("restore on nodes " + hosts.nodes());
        for (final NodeId node : hosts.nodes()) {
            final SimulatedHost host = stage.cluster().host(node.value());
            StateCommands.setAside(host, node);
            StateCommands.restore(host, node, node.equals(hosts.nodes().get(0)) ? earlier.orElse(backup) : backup);
            if (!node.equals(source)) {
                stage.cluster().copyKeys(source.value(), node.value());
            }
        }
        hosts.start(hosts.nodes());
        if (earlier.isPresent()) {
            stage.findings().tell("node " + hosts.nodes().get(0) + " was given an earlier backup");
            stage.findings().count("procedures: restore from two backups");
            cast.operator().awaitRing();
            cast.operator().forceRecoveries();
        }
    }

    /** Whether one host gets an earlier backup. The recovery must then continue with the later one. */
    private static boolean mixesUpBackups(final Stage stage) {
        return Math.floorMod(stage.cluster().seed(), 3) == 1;
    }

    private static List<StateCommands.Saved> backUp(final Cast cast, final NodeId source) {
        final Stage stage = cast.stage();
        final TotemicNode node = stage.totemic(source);
        final long takenAtMs = stage.cluster().wallClocks().now().toEpochMilli();
        final List<StateCommands.Saved> backup = new ArrayList<>();
        for (final Replicas.Status status : node.replicas().status()) {
            if (StateCommands.isDurable(status.group())) {
                // A backup fails while the ring changes.
                final ReplicaCommand.Exported exported = cast.operator()
                        .repeat(
                                () -> NodeServices.of(node)
                                        .registry()
                                        .export(status.group())
                                        .handle((state, failure) -> Optional.ofNullable(state)),
                                Optional::isEmpty)
                        .orElseThrow();
                try (FrozenState state = exported.state()) {
                    backup.add(new StateCommands.Saved(
                            status.group(),
                            StateLabel.decode(exported.label()).version(),
                            state.encode().takeRest(),
                            takenAtMs));
                }
            }
        }
        return backup;
    }
}
