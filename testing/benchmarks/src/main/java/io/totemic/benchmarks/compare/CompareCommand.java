/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Figures;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The same cases on Totemic, Corosync and JGroups, in turn. */
@Command(
        name = "compare",
        description =
                "Throughput and latency of Totemic, Corosync and JGroups: rings of three nodes in network namespaces,"
                        + " which take turns as in bench all. Needs root.")
public final class CompareCommand extends Scenario {

    private static final List<Integer> FULL_SIZES = List.of(64, 256, 1024, 4096, 16_384, 65_536);
    private static final List<Integer> DEFAULT_SIZES = List.of(64, 1024, 16_384);

    @Mixin
    private LabOptions lab;

    @Option(names = "--install", description = "Install Debian's packages of Corosync and of a C compiler first.")
    private boolean isInstalling;

    @Option(
            names = "--full",
            description = "All sizes, systems and cases, encrypted and not, at both MTUs; takes hours.")
    private boolean isFull;

    @Option(names = "--sizes", split = ",", description = "Bytes of a message; by default 64,1024,16384.")
    private List<Integer> sizes;

    @Option(names = "--writers", split = ",", defaultValue = "1,3", description = "By default ${DEFAULT-VALUE}.")
    private List<Integer> writers;

    @Option(names = "--crypto", split = ",", defaultValue = "off,on", description = "By default ${DEFAULT-VALUE}.")
    private List<String> crypto;

    @Option(names = "--mtu", split = ",", defaultValue = "1500,9000", description = "By default ${DEFAULT-VALUE}.")
    private List<Integer> mtus;

    @Option(
            names = "--rounds",
            defaultValue = "10",
            description = "Pairs of turns for each case and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "0.5", description = "Of load in a turn; by default ${DEFAULT-VALUE}.")
    private double seconds;

    @Option(
            names = "--systems",
            split = ",",
            description = "Some of totemic (its application a listener on a thread of its own), totemic-actor,"
                    + " totemic-loop (a listener on the ring loop), totemic-cpg (a C program),"
                    + " corosync-knet, corosync-udpu, jgroups-tcp, jgroups-udp; by default"
                    + " totemic, both of Corosync, and jgroups-tcp. The first is compared with each other one.")
    private List<String> systems;

    @Option(
            names = "--cases",
            split = ",",
            defaultValue = "throughput,latency",
            description = "By default ${DEFAULT-VALUE}; latency in the first setting of --crypto and --mtu only, unless"
                    + " --full.")
    private List<String> cases;

    @Option(
            names = "--corosync-totem",
            description = "A line for section totem of Corosync's nodes, such as 'window_size: 300'; may be repeated.")
    private List<String> corosyncLines = List.of();

    @Override
    protected String title() {
        return "Comparison, rings of " + LabOptions.NODES + " nodes";
    }

    @Override
    protected void run() throws Exception {
        if (isInstalling) {
            CorosyncPackages.install();
        }
        Namespaces.requirePossible();
        final List<Contender> contenders = contenders();
        if (contenders.stream().anyMatch(Contender::isCorosync)) {
            CorosyncPackages.require();
        }
        final Figures figures = Figures.begin();
        final List<Setting> settings = settings();
        final List<RunResult> results = new Comparison(
                        lab, new Contender.Lines(lab.totemLines(), corosyncLines), seconds, report())
                .run(Comparison.plan(
                        settings, rounds, setting -> cases(isFull || setting.equals(settings.get(0))), contenders));
        print(figures, title(), results, lab.output());
    }

    /** Prints the table, and writes it with all results to {@code directory} unless that is null. */
    static void print(final Figures figures, final String title, final List<RunResult> results, final Path directory)
            throws IOException {
        final String table = new ComparisonTable(results).toString();
        System.out.println(table);
        if (directory != null) {
            Files.createDirectories(directory);
            Files.writeString(directory.resolve("compare.txt"), table);
            figures.write(directory.resolve("compare.json"), title, Map.of("results", results));
        }
    }

    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    private List<Contender> contenders() {
        if (systems != null) {
            return systems.stream().map(Contender::ofLabel).toList();
        }
        final List<Contender> all = new ArrayList<>(List.of(Contender.values()));
        if (!isFull) {
            all.removeAll(List.of(
                    Contender.TOTEMIC_ACTOR, Contender.TOTEMIC_LOOP, Contender.TOTEMIC_CPG, Contender.JGROUPS_UDP));
        }
        return all;
    }

    private List<Setting> settings() {
        final List<Setting> settings = new ArrayList<>();
        for (final String each : crypto) {
            ScenarioFailure.unless(List.of("on", "off").contains(each), "--crypto must be of on, off");
            mtus.forEach(mtu -> settings.add(new Setting(each.equals("on"), mtu, LabOptions.NODES)));
        }
        return settings;
    }

    private List<MeasuredCase> cases(final boolean hasLatency) {
        ScenarioFailure.unless(
                List.of("throughput", "latency").containsAll(cases), "--cases must be of throughput, latency");
        final List<MeasuredCase> all = new ArrayList<>();
        if (cases.contains("throughput")) {
            final List<Integer> chosen = isFull ? FULL_SIZES : DEFAULT_SIZES;
            all.addAll(MeasuredCase.throughput(sizes == null ? chosen : sizes, writers));
        }
        if (cases.contains("latency") && hasLatency) {
            all.addAll(MeasuredCase.latency(LabOptions.NODES, lab.rates()));
        }
        return all;
    }
}
