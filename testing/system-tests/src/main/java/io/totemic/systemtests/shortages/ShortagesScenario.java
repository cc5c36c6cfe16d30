/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import io.totemic.systemtests.harness.CProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Crosses what a host can lack with what can happen in a cluster, for a daemon that runs as the service does. */
@Command(
        name = "shortages",
        description = "Takes space, threads, the system disk, descriptors and memory from a daemon: it must stay.")
public final class ShortagesScenario extends Scenario {
    private static final int SHOWN_LINES = 25;

    @Option(
            names = "--shortages",
            split = ",",
            defaultValue = "SPACE,THREADS,DISK,DESCRIPTORS,MEMORY",
            description = "By default ${DEFAULT-VALUE}.")
    private List<Shortage> shortages;

    @Option(names = "--corosync", description = "Also runs Corosync, for comparison.")
    private boolean isCompared;

    @Option(names = "--home", defaultValue = "${sys:totemic.home:-.}", description = "Another checkout that is built.")
    private Path home;

    @Override
    protected String title() {
        return "Shortages: node 2 of " + Ordeal.NODES + " must keep its ring and serve its client";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        ScenarioFailure.unless(!isCompared || Files.exists(Engine.COROSYNC), "install corosync first");
        final Path directory = Files.createTempDirectory("totemic-witness-");
        try (Namespaces network = new Namespaces("shortages", Ordeal.NODES)) {
            final Path witness = CProgram.compile(
                    getClass(),
                    "witness",
                    directory,
                    "-lcpg",
                    "-l:libcmap.so.4",
                    "-l:libquorum.so.5",
                    "-l:libcfg.so.7");
            for (final Shortage shortage : shortages) {
                examine(shortage, network, witness);
            }
        } finally {
            Cluster.delete(directory);
        }
    }

    private void examine(final Shortage shortage, final Namespaces network, final Path witness)
            throws IOException, InterruptedException {
        final String name = shortage.name().toLowerCase(Locale.ROOT);
        if (isCompared) {
            final Ordeal.Outcome control = new Ordeal(Engine.corosync(), network, witness).undergo(shortage);
            report().say("%s: Corosync %s", name, textOf(control));
        }
        final Ordeal.Outcome outcome =
                new Ordeal(Engine.totemic(home.toRealPath()), network, witness).undergo(shortage);
        final boolean holds = outcome.failed().isEmpty();
        report().claim(holds, "%s: Totemic %s", name, textOf(outcome));
        report().claim(
                        outcome.log().stream()
                                .noneMatch(line -> line.matches(
                                        ".*(InternalError|OutOfMemoryError|FATAL|shutdown was not completed).*")),
                        "%s: its log has no error of the JVM",
                        name);
        if (shortage == Shortage.SPACE) {
            report().claim(
                            outcome.log().stream().anyMatch(line -> line.contains("/run/totemic is full")),
                            "%s: its log names the folder",
                            name);
        }
        if (shortage == Shortage.DESCRIPTORS) {
            report().claim(
                            outcome.log().stream().anyMatch(line -> line.contains("No descriptor is free")),
                            "%s: its log says why a new client waits",
                            name);
        }
        if (!holds) {
            outcome.log().stream()
                    .skip(Math.max(0, outcome.log().size() - SHOWN_LINES))
                    .forEach(line -> report().row("%s", line));
        }
    }

    private static String textOf(final Ordeal.Outcome outcome) {
        return outcome.failed().map(event -> "fails at " + event.text()).orElse("passes all events");
    }
}
