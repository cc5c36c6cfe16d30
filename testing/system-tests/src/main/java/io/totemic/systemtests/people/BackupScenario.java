/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.daemon.Daemon;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A large map is backed up while it is written, and restored into a new cluster, by commands with a small heap. */
@Command(name = "backup", description = "Backs up a large map under load, and restores it into a new cluster.")
public final class BackupScenario extends Scenario {

    private static final String HEAP_OF_COMMANDS = "-Xmx128m";

    private static final int ENTRIES_PER_MIB = 16;
    private static final long STEP_LIMIT_S = 600;
    private static final List<Integer> NODES = List.of(1, 2, 3);

    @Mixin
    private RingOptions options;

    @Option(names = "--mib", defaultValue = "1024", description = "Size of the map; ${DEFAULT-VALUE} by default.")
    private int mebibytes;

    @Override
    protected String title() {
        return "Backup and restore of " + mebibytes + " MiB";
    }

    @Override
    protected void run() throws Exception {
        try (Site site = new Site(Hosts.LOOPBACK, report(), options)) {
            final Path token =
                    Files.writeString(Files.createTempFile(site.directory(), "token", ""), "0123456789abcdef");
            final Path file = site.directory().resolve("shop.backup");
            start(site, "shop", token);
            ask(site, 2, "FILL");
            final long before = ask(site, 2, "CONFIRMED");
            final long formations = site.formations();
            measure(
                    site,
                    file,
                    "backup",
                    "--node",
                    "127.0.0.1:" + options.httpPort(1),
                    "--token-file",
                    token.toString());
            final long during = ask(site, 2, "CONFIRMED") - before;
            report().claim(during > 0, "%d writes of 64 KiB were confirmed meanwhile", during);
            report().claim(site.formations() == formations, "the ring has stayed");
            site.killAll();

            measure(site, file, "verify");
            for (final int node : NODES) {
                Cluster.delete(site.stateOf(node));
                measure(site, file, "restore", site.stateOf(node).toString());
            }
            start(site, "restored", token);
            report().claim(
                            ask(site, 3, "CHECK " + before) == (long) mebibytes * ENTRIES_PER_MIB,
                            "the new cluster has each entry, with all %d writes before the backup",
                            before);
        }
    }

    private void start(final Site site, final String name, final Path token) throws IOException {
        site.configure(name, 1, 1, 1);
        for (final int node : NODES) {
            site.startMain(
                    node,
                    List.of(
                            "-Xmx" + (512 + 4 * mebibytes) + "m",
                            "-XX:-UseSerialGC",
                            "-XX:+UseG1GC",
                            "-Xmn256m",
                            Archive.class.getName()),
                    List.of(
                            Integer.toString(mebibytes * ENTRIES_PER_MIB),
                            Integer.toString(options.httpPort(node)),
                            token.toString()));
        }
    }

    private static long ask(final Site site, final int node, final String command) throws InterruptedException {
        final NodeProcess process = site.process(node);
        final int answers = process.count("SAID");
        process.send(command);
        return process.await("SAID", answers, STEP_LIMIT_S).number(0);
    }

    /** The time includes the start of the command's JVM, and the sync of what it has written. */
    private void measure(final Site site, final Path file, final String action, final String... further)
            throws IOException, InterruptedException {
        final String home = System.getProperty("totemic.home");
        final List<String> command = new ArrayList<>(
                home == null
                        ? Commands.java(HEAP_OF_COMMANDS, Daemon.class.getName())
                        : List.of("env", "TOTEMIC_JAVA_OPTS=" + HEAP_OF_COMMANDS, home + "/totemic"));
        command.addAll(List.of("data", action, file.toString()));
        command.addAll(List.of(further));
        final long beganNs = System.nanoTime();
        final Commands.Output output = Commands.run(command, site.directory());
        final double seconds = (System.nanoTime() - beganNs) / 1e9;
        ScenarioFailure.unless(output.status() == 0, "totemic data " + action + " has failed: " + output.text());
        output.text().lines().forEach(line -> report().row("%s", line));
        final double megabytes = Files.size(file) / 1e6;
        report().figure("%s: %.0f MB in %.1f s, %.0f MB/s", action, megabytes, seconds, megabytes / seconds);
    }
}
