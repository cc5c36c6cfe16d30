/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients do one thing each, close at any moment, and check nothing between two calls, while one node may fall sick.
 * Each caller, each watcher and each free slot must go on.
 */
final class CarelessUsers implements Episode {

    /** The clients that use one service. */
    interface Crowd {

        /** Called several times a second. */
        void step();

        List<Served> users();

        /** Makes the last checks, in a healthy cluster. */
        default void audit() {}
    }

    private static final Duration CALM = Duration.ofSeconds(6);

    private final List<SimulatedClient> clients = new ArrayList<>();
    private Stage stage;

    /** Only keepers open the states that clients create. */
    @Override
    public boolean isPossible(final Stage given) {
        return given.setup().hasOnlyKeepers() && given.hosts().nodes().size() >= Setup.NODES_MIN;
    }

    @Override
    public void play(final Cast cast) {
        stage = cast.stage();
        final List<Crowd> crowds = List.of(
                new CarelessLeaders(stage, this::startClient),
                new LoneCallers(stage, this::startClient),
                new BusyConsumers(stage, this::startClient));
        final List<Served> users =
                crowds.stream().flatMap(crowd -> crowd.users().stream()).toList();
        final Runnable step = () -> crowds.forEach(Crowd::step);
        final TimeLimits limits = stage.limits();
        new Progress(stage, users)
                .watch(CALM, limits.standstill(0, Duration.ZERO).plus(TimeLimits.CLIENT), step);

        final Progress progress = new Progress(stage, users);
        progress.watch(limits.exclusion().plus(limits.takeover()), sicken().plus(TimeLimits.CLIENT), step);

        cast.checkpoint().pass();
        crowds.forEach(Crowd::audit);

        clients.forEach(client -> {
            final var _ = client.totemic().closeAsync();
        });
    }

    private SimulatedClient startClient() {
        final SimulatedClient client = ClientFaults.startAnywhere(stage.cluster(), stage.random());
        clients.add(client);
        return client;
    }

    /** Returns how long the service may stand still. A blocked node is the hardest to notice for a client. */
    private Duration sicken() {
        final NodeId victim = stage.anyOf(stage.hosts().nodes());
        if (stage.isDrawn(2)) {
            stage.findings().tell("the replicas of " + victim + " are blocked");
            stage.cluster().blockReplicas(victim.value());
            return stage.limits().standstill(1, Duration.ZERO);
        }
        final Ailment ailment = Ailment.inflict(stage, victim);
        return stage.limits().standstill(ailment.exclusions(), ailment.distance());
    }
}
