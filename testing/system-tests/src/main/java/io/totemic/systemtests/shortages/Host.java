/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A node's network namespace with memory file systems of its own, its daemon, and a client of that. */
final class Host {
    private static final String MOUNTS = """
            mount --make-rprivate /
            for folder in /run /dev/shm; do mount -t tmpfs -o size=200m tmpfs $folder; done
            echo @bench MOUNTED
            exec cat""";

    private final int node;
    private final Path directory;
    private final NodeProcess mounts;
    private final List<NodeProcess> started = new ArrayList<>();
    private UnaryOperator<List<String>> aroundDaemon = UnaryOperator.identity();
    private NodeProcess daemon;
    private NodeProcess witness;

    Host(final Hosts network, final int node, final Path parent) throws IOException, InterruptedException {
        this.node = node;
        directory = Files.createDirectory(parent.resolve("n" + node));
        mounts = new NodeProcess(node, network.on(node, List.of("unshare", "-m", "sh", "-ec", MOUNTS)), directory);
        mounts.await("MOUNTED", 0);
    }

    /** Has its configuration file, its log and its state. */
    Path directory() {
        return directory;
    }

    Path configuration() {
        return directory.resolve("corosync.conf");
    }

    NodeProcess daemon() {
        return daemon;
    }

    NodeProcess witness() {
        return witness;
    }

    /** Changes the command by which the daemon is started. */
    void aroundDaemon(final UnaryOperator<List<String>> change) {
        aroundDaemon = change;
    }

    void start(final Engine engine, final Path witnessProgram) {
        final List<String> command = new ArrayList<>(List.of("nice", "-n", "-20"));
        command.addAll(engine.command());
        command.addAll(List.of("-c", configuration().toString()));
        daemon = start(aroundDaemon.apply(here(command)));
        witness = start(here(List.of(witnessProgram.toString())));
    }

    void startFurtherClient(final Path witnessProgram) {
        start(here(List.of(witnessProgram.toString())));
    }

    /** Starts a process that ends with this host. */
    NodeProcess start(final List<String> command) {
        final NodeProcess process = new NodeProcess(node, command, directory);
        started.add(process);
        return process;
    }

    /** Runs a script here, which must succeed. */
    void run(final String script, final Object... arguments) throws InterruptedException {
        final List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh"));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        final Commands.Output output = Commands.run(here(command), directory);
        ScenarioFailure.unless(output.status() == 0, script + " has failed: " + output.text());
    }

    private List<String> here(final List<String> command) {
        return Stream.concat(Stream.of("nsenter", "-t", String.valueOf(mounts.pid()), "-n", "-m"), command.stream())
                .toList();
    }

    /** Ends all processes, and with them the mounts. */
    void end() throws InterruptedException {
        for (final NodeProcess process : started) {
            final List<ProcessHandle> helpers =
                    ProcessHandle.of(process.pid()).filter(any -> process.isAlive()).stream()
                            .flatMap(ProcessHandle::descendants)
                            .toList();
            helpers.forEach(ProcessHandle::destroyForcibly);
            process.kill();
        }
        mounts.kill();
    }
}
