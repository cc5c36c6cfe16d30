/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Timing;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The turns of the maps in {@code bench all}, with loads of the caller's choice. */
@Command(
        name = "compare-maps",
        description = "A replicated map on several processes beside jgroups-raft: writes and linearizable reads of 1 to"
                + " 64 clients.")
public final class CompareMapsCommand extends Scenario {

    private static final List<String> SYSTEMS = List.of("totemic", "raft");

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = "totemic,raft",
            description = "By default ${DEFAULT-VALUE}.")
    private List<String> systems;

    @Option(
            names = "--workloads",
            split = ",",
            defaultValue = "WRITE,READ,MIXED",
            description = "Of ${COMPLETION-CANDIDATES}; by default ${DEFAULT-VALUE}.")
    private List<Workload> workloads;

    @Option(
            names = "--placements",
            split = ",",
            defaultValue = "SPREAD,LEADER",
            description = "Where the clients are; by default ${DEFAULT-VALUE}.")
    private List<Load.Placement> placements;

    @Option(
            names = "--clients",
            split = ",",
            defaultValue = "1,4,16,64",
            description = "Clients on all nodes together; by default ${DEFAULT-VALUE}.")
    private List<Integer> clients;

    @Option(
            names = "--seconds",
            defaultValue = "0.6",
            description = "How long each is measured; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Most seconds of load before a turn; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--rounds",
            defaultValue = "3",
            description = "How often each is measured; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--port",
            defaultValue = "5605",
            description = "UDP and TCP port of all nodes; by default ${DEFAULT-VALUE}.")
    private int port;

    @Option(names = "--nodes", defaultValue = "3", description = "Of each system; by default ${DEFAULT-VALUE}.")
    private int nodes;

    @Option(
            names = "--totemic",
            split = ",",
            paramLabel = "OPTION",
            description = "Of its map: direct, leased or majority.")
    private List<String> mapOptions = List.of();

    @Option(names = "--durable", description = "Both answer a write when a majority has synced it to disk.")
    private boolean isDurable;

    @Option(names = "--keep", description = "Keep the directories with the logs.")
    private boolean isKept;

    @Override
    protected String title() {
        return "Maps: " + nodes + " processes each, " + Registers.KEYS + " keys with values of " + Registers.VALUE_BYTES
                + " bytes, " + (isDurable ? "on disk" : "in memory");
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(SYSTEMS.containsAll(systems), "--systems is " + systems + ", must be of " + SYSTEMS);
        ScenarioFailure.unless(
                clients.stream().allMatch(count -> count >= 1 && count <= Registers.KEYS),
                "--clients is " + clients + ", each must be 1.." + Registers.KEYS);
        ScenarioFailure.unless(rounds > 0 && seconds > 0, "--rounds and --seconds must be above 0");
        ScenarioFailure.unless(nodes > 1, "--nodes must be at least 2");
        final List<Load> loads = new ArrayList<>();
        for (final Workload workload : workloads) {
            for (final Load.Placement placement : placements) {
                clients.forEach(count -> loads.add(new Load(workload, placement, count)));
            }
        }
        final var plan = new MapEntrant.Plan(Optional.empty(), nodes, loads, new Timing(warmUpS, seconds), report());

        final List<MapEntrant> entrants = systems.stream()
                .map(system -> new MapEntrant(
                        system, plan, hosts -> new MapCluster(hosts, nodes, system, argumentsOf(system), isKept)))
                .toList();
        print(loads, Samples.take(entrants, rounds, Writer.nullWriter(), report()));
    }

    private List<String> argumentsOf(final String system) {
        final List<String> arguments = new ArrayList<>(List.of("--port=" + port, "--durable=" + isDurable));
        if (system.equals("totemic")) {
            mapOptions.forEach(option -> arguments.add("--" + option));
        }
        return arguments;
    }

    private void print(final List<Load> loads, final Samples samples) {
        final List<String> head = new ArrayList<>(List.of("calls, clients"));
        systems.forEach(system -> head.addAll(List.of(system + " calls/s", "p50 us", "p99 us")));
        final Table table = new Table().row(head);
        for (final Load load : loads) {
            final List<String> row = new ArrayList<>(List.of(load.toString()));
            for (final String system : systems) {
                final Median thousands = samples.of(system, load.toString());
                row.add(new Median(1e3 * thousands.middle(), 1e3 * thousands.least(), 1e3 * thousands.greatest())
                        .toString());
                for (final String latency : List.of(MapEntrant.P50_US, MapEntrant.P99_US)) {
                    row.add(String.valueOf(
                            Math.round(samples.of(system, load + latency).middle())));
                }
            }
            table.row(row);
        }
        System.out.println("\n" + table);
    }
}
