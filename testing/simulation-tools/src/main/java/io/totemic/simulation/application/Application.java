/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

import io.totemic.keeper.Keeper;
import io.totemic.map.MapSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.faults.ClientFaults;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The instances of the application on nodes and clients, and the workloads that they run. */
final class Application {
    private static final Duration STEP = Duration.ofMillis(20);
    private static final int CLIENT_PAUSE_MAX_MS = 14_000;
    private static final int CLIENT_REPAIRS = 3;

    /** Any two clocks then differ by less than the tenth that leases allow. */
    static final int DRIFT_MAX_PER_MILLE = 45;

    private final Stage stage;
    private final List<Workload> workloads;
    private final ClientFaults clientFaults;
    private final Map<Instance, List<Workload.Worker>> workers = new LinkedHashMap<>();
    private int clientsStarted;

    /** The hosts whose next start holds only the states that the application opens. */
    private NodeSet notKeeping;

    Application(final Stage stage, final boolean hasWorkloads) {
        this.stage = stage;
        clientFaults = new ClientFaults(stage.random(), CLIENT_PAUSE_MAX_MS, CLIENT_REPAIRS);
        notKeeping = hasWorkloads && hasOptedOut(stage) ? stage.cluster().all() : NodeSet.EMPTY;
        workloads = hasWorkloads ? workloadsOn(stage) : List.of();
    }

    /** In one run of nine, the nodes are like those that a Pekko application starts by itself. */
    private static boolean hasOptedOut(final Stage stage) {
        return Math.floorMod(stage.cluster().seed(), 9) == 8;
    }

    private static List<Workload> workloadsOn(final Stage stage) {
        final Places revisions = new Places("Revisions", stage.findings());
        final List<Workload> workloads = new ArrayList<>(List.of(
                new GuardedCounting(stage, GuardedCounting.Kind.LOCK, revisions),
                new GuardedCounting(stage, GuardedCounting.Kind.OFFICE, revisions),
                new GuardedCounting(stage, GuardedCounting.Kind.ROLE, revisions),
                new Records(stage, revisions),
                new Jobs(stage),
                new Events(stage)));
        if (Copies.isPartOf(stage)) {
            workloads.add(new Copies(stage));
        }
        return workloads;
    }

    /** Sets whether the node of the application on this host keeps the states of the cluster from its next start on. */
    void setKeeping(final NodeId host, final boolean keeps) {
        notKeeping = keeps ? notKeeping.minus(host) : notKeeping.plus(host);
    }

    boolean areAllKeeping() {
        return notKeeping
                .and(stage.hosts().nodes())
                .minus(stage.setup().keepers())
                .isEmpty();
    }

    /** Lets each node run the application or a keeper from its next start on. */
    void install(final MapSettings<String, String> mapSettings) {
        final Setup setup = stage.setup();
        stage.cluster().openOnEach(node -> {
            stage.hosts().onStarted(node.self());
            if (setup.hasSmallBudget()) {
                NodeServices.of(node).budget().limitTo(Setup.SMALL_BUDGET_BYTES);
            }
            if (!setup.keepers().contains(node.self())) {
                if (!notKeeping.contains(node.self())) {
                    Keeper.startBesideApplication(node);
                }
                add(new NodeInstance(node, stage, mapSettings));
            }
            return node;
        });
        stage.cluster()
                .keepOn(setup.keepers().asList().stream()
                        .mapToInt(NodeId::value)
                        .toArray())
                .every(STEP, this::step);
        stage.hosts()
                .whenPaused(node -> nodes().stream()
                        .filter(instance -> instance.totemic().self().equals(node))
                        .forEach(instance -> workers.get(instance).forEach(Workload.Worker::onPause)));
    }

    void startClient() {
        final SimulatedClient client = clientFaults.start(stage.cluster());
        client.drift(DRIFT_MAX_PER_MILLE * stage.random().nextInt(-1, 2));
        add(new ClientInstance(++clientsStarted, client, stage));
    }

    private void add(final Instance instance) {
        workers.put(
                instance,
                workloads.stream()
                        .filter(workload -> workload.suits(instance))
                        .map(workload -> workload.open(instance))
                        .toList());
    }

    private void step() {
        workers.keySet().removeIf(instance -> !instance.isAlive());
        workers.forEach((instance, ofInstance) -> {
            if (instance.isRunning()) {
                instance.takeResults();
                ofInstance.forEach(Workload.Worker::step);
            }
        });
        workloads.forEach(Workload::checkStep);
    }

    List<Instance> instances() {
        return workers.keySet().stream().filter(Instance::isAlive).toList();
    }

    List<NodeInstance> nodes() {
        return instancesOf(NodeInstance.class);
    }

    List<ClientInstance> clients() {
        return instancesOf(ClientInstance.class);
    }

    private <T> List<T> instancesOf(final Class<T> type) {
        return instances().stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The workloads in which any of these instances takes part. */
    List<Workload> workloadsOf(final List<Instance> instances) {
        return workloads.stream()
                .filter(workload -> instances.stream().anyMatch(workload::suits))
                .toList();
    }

    /** Pauses, cuts off, delays, replaces or heals a client. */
    void disturb(final ClientInstance instance) {
        final SimulatedClient client = instance.client();
        stage.hosts().onClientFault();
        clientFaults.inject(client, client::pause, () -> replace(instance), client::heal);
    }

    void replace(final ClientInstance instance) {
        instance.kill();
        startClient();
    }

    /** What was confirmed since this moment need not survive the procedure that is under way. */
    void mayHaveLost(final Duration since) {
        workloads.forEach(workload -> workload.mayHaveLost(since));
        stage.cluster().trace().quorum().endContinuity();
    }
}
