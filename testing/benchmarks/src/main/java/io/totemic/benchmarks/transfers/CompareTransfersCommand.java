/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.transfers;

import io.totemic.benchmarks.clients.EtcdServers;
import io.totemic.benchmarks.harness.Median;
import io.totemic.benchmarks.turns.Entrants;
import io.totemic.benchmarks.turns.Samples;
import io.totemic.benchmarks.turns.Side;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.benchmarks.turns.WarmUp;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Nodes and clients of Totemic each take pairs of turns with ZooKeeper and etcd, which use their best tactic. */
@Command(
        name = "compare-transfers",
        description = "Durable transfers between accounts on nodes and through clients, beside ZooKeeper's multi and"
                + " etcd's transactions.")
public final class CompareTransfersCommand extends Scenario {

    /** Of each tactic of a peer, before the best is chosen. */
    private static final int TRIALS = 3;

    @Mixin
    private RingOptions options;

    @Option(names = "--etcd", defaultValue = "etcd", description = "The server of etcd; by default ${DEFAULT-VALUE}.")
    private String etcd;

    @Option(names = "--systems", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Product> products = List.of(Product.values());

    @Option(names = "--rows", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Row> rows = List.of(Row.values());

    @Option(
            names = "--rounds",
            defaultValue = "6",
            description = "Pairs of turns for each row and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--warm-up",
            defaultValue = "35",
            description = "Most seconds of load on each system before the first row; by default ${DEFAULT-VALUE}.")
    private double warmUpS;

    @Override
    protected String title() {
        return "Transfers between two random accounts: 3 servers each, on disk";
    }

    @Override
    protected void run() throws Exception {
        final Turns turns = new Turns(rounds, seconds, 0, report());
        if (products.contains(Product.ETCD)) {
            report().say("%s", EtcdServers.versionOf(etcd));
        }
        final TransferTables tables = new TransferTables();
        try (Entrants entrants = new Entrants()) {
            final List<BankCluster> systems = new ArrayList<>();
            for (final Product product : products.stream().distinct().toList()) {
                systems.add(entrants.start(new BankCluster(product, options, etcd)));
                warmUp(systems.getLast());
            }
            for (final Row row : rows) {
                tables.add(row, compare(turns, row, systems));
            }
            for (final BankCluster system : systems) {
                system.check(report());
            }
        } finally {
            System.out.println(tables);
        }
    }

    private static boolean offers(final BankCluster system, final Row row) {
        return system.product().isTotemic() || !row.hasMessages;
    }

    private void warmUp(final BankCluster system) throws InterruptedException {
        final List<Side<Turn>> sides = new ArrayList<>();
        for (final Row row : rows) {
            if (offers(system, row)) {
                sides.add(system.sides(row).getFirst());
            }
        }
        report().say("%s: started", system.product().title);
        final boolean isWarm = sides.isEmpty()
                || WarmUp.run(system.pids(), warmUpS, () -> {
                    for (final Side<Turn> side : sides) {
                        side.turn().take(seconds);
                    }
                });
        report().say("%s: %s", system.product().title, isWarm ? "warm" : "its JVMs are still compiling");
    }

    /** By the name of each entrant of Totemic. Without one, each peer takes its turns alone. */
    private Map<String, Samples<Turn>> compare(final Turns turns, final Row row, final List<BankCluster> systems)
            throws InterruptedException {
        final List<Side<Turn>> ours = new ArrayList<>();
        final List<Side<Turn>> peers = new ArrayList<>();
        for (final BankCluster system : systems) {
            if (offers(system, row)) {
                (system.product().isTotemic() ? ours : peers).add(bestOf(row, system.sides(row)));
            }
        }
        final Map<String, Samples<Turn>> compared = new LinkedHashMap<>();
        for (final Side<Turn> first : ours.isEmpty() ? peers : ours) {
            final List<Side<Turn>> sides = new ArrayList<>(List.of(first));
            sides.addAll(ours.isEmpty() ? List.of() : peers);
            final Samples<Turn> samples = turns.takeWarm(row.title + ", " + first.name(), sides);
            samples.pairs().forEach(pairs -> report().figure("ratio to %s: %s", pairs.peer(), pairs.ratios(Turn.RATE)));
            compared.put(first.name(), samples);
        }
        return compared;
    }

    /** The trial turns do not count, because the winner of a trial has also had luck. */
    private Side<Turn> bestOf(final Row row, final List<Side<Turn>> tactics) throws InterruptedException {
        if (tactics.size() == 1) {
            return tactics.getFirst();
        }
        final Map<Side<Turn>, List<Turn>> trials = new LinkedHashMap<>();
        for (int trial = 0; trial < Math.min(TRIALS, rounds); trial++) {
            for (final Side<Turn> tactic : trial % 2 == 0 ? tactics : tactics.reversed()) {
                trials.computeIfAbsent(tactic, _ -> new ArrayList<>())
                        .add(tactic.turn().take(seconds));
            }
        }
        final Function<Side<Turn>, Median> rate = tactic -> Median.of(trials.get(tactic), Turn::perSecond);
        tactics.forEach(tactic -> report().figure("%s, trial of %s: %s", row.title, tactic.name(), rate.apply(tactic)));
        return Collections.max(tactics, Comparator.comparing(rate.andThen(Median::middle)));
    }
}
