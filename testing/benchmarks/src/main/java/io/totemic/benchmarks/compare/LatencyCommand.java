/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.benchmarks.harness.Figures;
import io.totemic.benchmarks.turns.Turns;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Scenario;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The cases of latency on Totemic alone, with each way to listen. */
@Command(
        name = "latency",
        description =
                "From an application's send of an ordered message to its delivery to the same application, on three"
                        + " nodes in network namespaces: back to back, 20 ms apart, 3 x 1000/s, beside a flood. Needs"
                        + " root.")
public final class LatencyCommand extends Scenario {

    @Mixin
    private LabOptions lab;

    @Option(names = "--encrypted", description = "With frames encrypted.")
    private boolean isEncrypted;

    @Option(names = "--mtu", defaultValue = "1500", description = "MTU of the links; by default ${DEFAULT-VALUE}.")
    private int mtu;

    @Option(
            names = "--rounds",
            defaultValue = "10",
            description = "Pairs of turns for each case and peer; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Override
    protected String title() {
        return "Latency of self-delivery, " + LabOptions.NODES + " nodes of Totemic";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        final Figures figures = Figures.begin();
        final List<RunResult> results = new Comparison(
                        lab, new Contender.Lines(lab.totemLines(), List.of()), Turns.SECONDS, report())
                .run(Comparison.plan(
                        List.of(new Setting(isEncrypted, mtu, LabOptions.NODES)),
                        rounds,
                        setting -> MeasuredCase.latency(LabOptions.NODES, lab.rates()),
                        List.of(Contender.TOTEMIC, Contender.TOTEMIC_ACTOR, Contender.TOTEMIC_LOOP)));
        CompareCommand.print(figures, title(), results, lab.output());
    }
}
