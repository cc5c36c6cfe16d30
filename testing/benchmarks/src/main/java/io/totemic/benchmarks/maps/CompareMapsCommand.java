/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.harness.Table;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Figure;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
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
    private static final int PORTS_APART = 20;

    @Option(
            names = "--systems",
            split = ",",
            defaultValue = "totemic,raft",
            description = "By default ${DEFAULT-VALUE}; totemic,totemic compares this build with itself.")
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

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Most seconds of load on JVMs before each case; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Option(
            names = "--rounds",
            defaultValue = "10",
            description = "Pairs of turns for each case and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--port",
            defaultValue = "5605",
            description =
                    "UDP and TCP port of the first system, and 20 more for the next; by default ${DEFAULT-VALUE}.")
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
        final Turns turns = new Turns(rounds, seconds, warmUpS, report());
        ScenarioFailure.unless(nodes > 1, "--nodes must be at least 2");
        final List<Load> loads = new ArrayList<>();
        for (final Workload workload : workloads) {
            for (final Load.Placement placement : placements) {
                clients.forEach(count -> loads.add(new Load(workload, placement, count)));
            }
        }
        final var plan = new MapEntrant.Plan(Optional.empty(), nodes, report());
        final Table table = new Table().row(head());
        try (Entrants entrants = new Entrants()) {
            final List<MapEntrant> all = new ArrayList<>();
            for (final String system : systems) {
                final List<String> arguments = argumentsOf(system, port + PORTS_APART * all.size());
                all.add(entrants.start(new MapEntrant(
                        system, plan, hosts -> new MapCluster(hosts, nodes, system, arguments, isKept))));
            }
            for (final Load load : loads) {
                final var sides = all.stream().map(each -> each.side(load)).toList();
                table.row(row(load, turns.take(load.toString(), sides)));
            }
        }
        System.out.println("\n" + table);
    }

    private List<String> argumentsOf(final String system, final int ownPort) {
        final List<String> arguments = new ArrayList<>(List.of("--port=" + ownPort, "--durable=" + isDurable));
        if (system.equals("totemic")) {
            mapOptions.forEach(option -> arguments.add("--" + option));
        }
        return arguments;
    }

    private List<String> head() {
        final List<String> head = new ArrayList<>(List.of("calls, clients"));
        systems.forEach(system -> head.addAll(List.of(system + " calls/s", "p50 us", "p99 us")));
        systems.stream().skip(1).forEach(peer -> head.add("calls/s, " + systems.get(0) + " / " + peer));
        return head;
    }

    private List<String> row(final Load load, final Samples<MapEntrant.Result> samples) {
        final Figure<MapEntrant.Result> rate = Figure.rate(MapEntrant.Result::perSecond);
        final List<String> row = new ArrayList<>(List.of(load.toString()));
        for (int side = 0; side < systems.size(); side++) {
            final List<MapEntrant.Result> results = samples.of(side);
            row.add(Median.of(results, rate.value()).toString());
            row.add(String.valueOf(
                    Math.round(Median.of(results, MapEntrant.Result::p50Micros).middle())));
            row.add(String.valueOf(
                    Math.round(Median.of(results, MapEntrant.Result::p99Micros).middle())));
        }
        samples.pairs().forEach(pairs -> row.add(pairs.ratios(rate).toString()));
        return row;
    }
}
