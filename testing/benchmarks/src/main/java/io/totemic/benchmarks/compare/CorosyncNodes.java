/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.compare;

import io.totemic.systemtests.harness.CProgram;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Daemons of Corosync, each in its namespace, with the same file as Totemic but for the transport, and at the real-time
 * priority that Corosync takes. Beside each may be a client of ours in C, which is a member of a group.
 */
public final class CorosyncNodes extends Cluster {

    private static final int KEY_BYTES = 256;
    private static final String CLIENT = "cpg-member";
    private static final String SCRIPT = "corosync-node.sh";

    private final Hosts hosts;
    private final Path client;
    private final int nodeCount;
    private List<String> daemon = List.of("corosync", "-f");

    /**
     * Writes what the daemons need, and compiles the client.
     *
     * @param transport knet or udpu
     * @param lines of section totem
     */
    public CorosyncNodes(
            final Hosts hosts,
            final Setting setting,
            final boolean isKept,
            final String transport,
            final List<String> lines,
            final boolean hasClient) {
        super(isKept, setting.formLimitS());
        this.hosts = hosts;
        nodeCount = setting.nodes();
        try {
            extract(SCRIPT);
            for (final int node : nodes(setting.nodes())) {
                Files.createDirectory(own(node));
                final CorosyncConf text = CorosyncConf.on(hosts, setting.nodes())
                        .with("totem", "transport: " + transport, "ip_version: ipv4")
                        .with("totem", "crypto_cipher: " + (setting.isEncrypted() ? "aes256" : "none"))
                        .with("totem", "crypto_hash: " + (setting.isEncrypted() ? "sha256" : "none"))
                        .with("totem", Setting.TOKEN)
                        .with("totem", lines)
                        .with("logging", "to_stderr: no", "to_logfile: yes", "logfile: " + log(node));
                if (!transport.equals("knet")) {
                    // knet finds the MTU of its links by itself.
                    text.with("totem", "netmtu: " + setting.mtuBytes());
                }
                Files.writeString(own(node).resolve("corosync.conf"), text.toString());
                // No secret: whoever can read the benchmark's directory may know it.
                Files.write(own(node).resolve("authkey"), "b".repeat(KEY_BYTES).getBytes(StandardCharsets.US_ASCII));
            }
            client = hasClient
                    ? CProgram.compile(CorosyncNodes.class, CLIENT, directory(), "-lcpg", "-lpthread")
                    : Path.of("/bin/cat");
        } catch (final IOException failure) {
            throw new UncheckedIOException("the files of Corosync cannot be written", failure);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new ScenarioFailure("interrupted", interrupted);
        }
    }

    /** Without real-time priority. */
    CorosyncNodes atNormalPriority() {
        return withSection("system", "sched_rr: no");
    }

    /** Adds a section with one line to the file of each node. */
    CorosyncNodes withSection(final String section, final String line) {
        try {
            for (final int node : nodes(nodeCount)) {
                Files.writeString(
                        own(node).resolve("corosync.conf"),
                        section + " {\n    " + line + "\n}\n",
                        StandardOpenOption.APPEND);
            }
        } catch (final IOException failure) {
            throw new UncheckedIOException("the files of Corosync cannot be written", failure);
        }
        return this;
    }

    /** With {@code totemic node} in the place of Corosync's daemon, on the same files. */
    CorosyncNodes servedByTotemic() {
        daemon = Commands.totemic("node", "--config", "/etc/corosync/corosync.conf");
        return this;
    }

    /** The same with the build of Totemic in that directory. */
    CorosyncNodes servedBy(final Path home) {
        daemon = List.of(home.resolve("totemic").toString(), "node", "--config", "/etc/corosync/corosync.conf");
        return this;
    }

    private Path own(final int node) {
        return directory().resolve("node-" + node);
    }

    private Path log(final int node) {
        return own(node).resolve("corosync.log");
    }

    private Path extract(final String name) throws IOException {
        final Path file = directory().resolve(name);
        try (InputStream resource = CorosyncNodes.class.getResourceAsStream(name)) {
            Files.copy(resource, file);
        }
        return file;
    }

    @Override
    public NodeProcess startNode(final int node) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.addAll(
                List.of("sh", directory().resolve(SCRIPT).toString(), own(node).toString(), client.toString()));
        // Corosync's own default, for which the script gives each node an empty folder.
        command.addAll(List.of("env", "STATE_DIRECTORY=/var/lib/corosync"));
        command.addAll(daemon);
        return add(new NodeProcess(node, command, directory(), log(node)));
    }
}
