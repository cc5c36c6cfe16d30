/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.RingOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** Options that the commands of this package share. */
final class LabOptions {

    /** Of each ring that these commands compare. */
    static final int NODES = 3;

    @Option(
            names = "--http-port",
            defaultValue = "7726",
            description = "HTTP port of node 1 of Totemic, the others follow; by default ${DEFAULT-VALUE}.")
    private int httpPort;

    @Option(
            names = "--totem",
            description = "A line for section totem of Totemic's nodes, such as 'window_size: 300'; may be repeated.")
    private List<String> totemLines = List.of();

    @Option(
            names = "--rates",
            split = ",",
            defaultValue = "1000",
            description = "Messages a second of each node, whose latency is measured; by default ${DEFAULT-VALUE}.")
    private List<Integer> rates;

    @Option(
            names = "--results",
            description =
                    "Append the runs of each finished case to this file as JSON, and skip the rounds that are in it.")
    private Path results;

    @Option(names = "--output", description = "Write the table and all results as JSON to this directory.")
    private Path output;

    @Option(
            names = "--warm-up",
            defaultValue = "40",
            description = "Most seconds of load on JVMs before each case; by default ${DEFAULT-VALUE}.")
    private double warmUpSeconds;

    @Option(names = "--keep", description = "Keep the directories with configurations and logs.")
    private boolean isKept;

    List<String> totemLines() {
        return totemLines;
    }

    List<Integer> rates() {
        return rates;
    }

    /** Null if there is none. */
    Path results() {
        return results;
    }

    /** Null if nothing is to be written. */
    Path output() {
        return output;
    }

    double warmUpSeconds() {
        return warmUpSeconds;
    }

    /** Of the nodes of Totemic. */
    RingOptions ringOptions() {
        final List<String> arguments = new ArrayList<>(List.of("--http-port", String.valueOf(httpPort)));
        if (isKept) {
            arguments.add("--keep");
        }
        return RingOptions.of(arguments.toArray(String[]::new));
    }
}
