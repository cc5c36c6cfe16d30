/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import io.totemic.storage.NodeFolder;
import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Report;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Hosts with their files, on which a scenario starts daemons or {@link Application}s, and asks them. */
final class Site extends Cluster {
    private static final long LIMIT_S = 120;
    private static final long POLL_MS = 200;

    /** Something that can be asked again. */
    record Question(String subject, Answers answers) {

        String ask() throws InterruptedException {
            return answers.next();
        }
    }

    /** Gives the answer of the moment. */
    interface Answers {
        String next() throws InterruptedException;
    }

    private final Hosts hosts;
    private final Report report;
    private final RingOptions options;
    private String further = "";

    Site(final Hosts hosts, final Report report, final RingOptions options) {
        super(options.isKept(), LIMIT_S);
        this.hosts = hosts;
        this.report = report;
        this.options = options;
    }

    Path stateOf(final int node) {
        return directory().resolve("state-" + node);
    }

    private Path fileOf(final int node, final String ending) {
        return directory().resolve("node-" + node + ending);
    }

    /** Writes the files of nodes 1, 2, 3, ... with these votes. A node with negative votes is left out. */
    void configure(final String name, final int... votes) throws IOException {
        final int[] listed = IntStream.rangeClosed(1, votes.length)
                .filter(node -> votes[node - 1] >= 0)
                .toArray();
        final List<String> nodes = Arrays.stream(listed)
                .mapToObj(node ->
                        " {\n nodeid: " + node + addressesOf(node) + "\n quorum_votes: " + votes[node - 1] + "\n}\n")
                .toList();
        for (final int node : listed) {
            // Both corosync.conf and HOCON.
            final String sections = """
                    totem {
                        version: 2
                        cluster_name: %s
                        config_version: 3
                        key: %s
                        token: 1500
                        token_coefficient: 0
                        interface {
                            mcastport: %d
                        }
                    }
                    quorum {
                        provider: corosync_votequorum
                    }
                    system {
                        state_dir: %s
                    }
                    logging {
                        to_syslog: no
                    }
                    """.formatted(name, CorosyncConf.KEY, options.port(), stateOf(node)) + further;
            Files.writeString(
                    fileOf(node, ".conf"), sections + "nodelist {\nnode" + String.join("node", nodes) + "}\n");
            Files.writeString(
                    fileOf(node, ".hocon"),
                    "totemic.node-id: " + node + "\ntotemic.cluster {\n" + sections + "nodelist.node: ["
                            + String.join("", nodes) + "]\n}\n");
        }
    }

    private String addressesOf(final int node) {
        return IntStream.range(0, hosts.links())
                .mapToObj(link -> "\n ring" + link + "_addr: " + hosts.addressOn(link, node))
                .collect(Collectors.joining());
    }

    /** The files that are written from now on set {@code totemic.silence}. */
    void setSilence(final int silenceMs) {
        further = "totemic {\n silence: " + silenceMs + "\n}\n";
    }

    /** Changes the corosync.conf of one host. */
    void edit(final int node, final String text, final String replacement) throws IOException {
        Files.writeString(
                fileOf(node, ".conf"), Files.readString(fileOf(node, ".conf")).replace(text, replacement));
    }

    @Override
    public NodeProcess startNode(final int node) {
        return start(
                node,
                hosts.on(
                        node,
                        Commands.totemic(
                                "node",
                                "--config",
                                fileOf(node, ".conf").toString(),
                                "--node-id",
                                String.valueOf(node))));
    }

    void startDaemons(final int... nodes) {
        Arrays.stream(nodes).forEach(this::startNode);
    }

    void startApplications(final int... nodes) {
        Arrays.stream(nodes).forEach(node -> startApplication(node, UnaryOperator.identity()));
    }

    /** {@code build} changes the command, so that it starts the application of another build. */
    void startApplication(final int node, final UnaryOperator<List<String>> build) {
        start(
                node,
                hosts.on(
                        node,
                        build.apply(Commands.java(
                                Application.class.getName(),
                                fileOf(node, ".hocon").toString()))));
    }

    /** Starts a main class, whose first argument is the file with the HOCON of this node. */
    void startMain(final int node, final List<String> flagsAndClass, final List<String> further) {
        final String[] words = Stream.of(
                        flagsAndClass, List.of(fileOf(node, ".hocon").toString()), further)
                .flatMap(List::stream)
                .toArray(String[]::new);
        start(node, hosts.on(node, Commands.java(words)));
    }

    void killAll() throws InterruptedException {
        for (final int node : running()) {
            kill(node);
        }
    }

    /** A command for the application on this node. */
    Question call(final int node, final String command) {
        return new Question(
                "node " + node + ", " + command,
                () -> String.join(" ", process(node).ask(command, "SAID").fields()));
    }

    /** A command of {@code totemic} on this host, with single blanks in its output. */
    Question tool(final int node, final String line) {
        return new Question("node " + node + ", totemic " + line, () -> {
            final Commands.Output output =
                    Commands.run(hosts.on(node, Commands.totemic(line.split(" ", -1))), directory());
            return output.text().replaceAll("\\s+", " ") + " (status " + output.status() + ")";
        });
    }

    Question log(final int node) {
        final NodeProcess process = process(node);
        return new Question("log of node " + node, () -> String.join("\n", process.log()));
    }

    /** Claims that the answer has this text. */
    void expect(final Question question, final String text) throws InterruptedException {
        claim(question, question.ask(), text);
    }

    /** Claims that it has this text in time. */
    void await(final Question question, final String text) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        String answer = question.ask();
        while (!answer.contains(text) && System.nanoTime() - endNs < 0) {
            Thread.sleep(POLL_MS);
            answer = question.ask();
        }
        claim(question, answer, text);
    }

    private void claim(final Question question, final String answer, final String text) {
        report.claim(answer.contains(text), "%s: has '%s'", question.subject(), text.strip());
        ScenarioFailure.unless(answer.contains(text), "expected " + text + ", but got " + answer);
    }

    void put(final int node, final String key) throws InterruptedException {
        await(call(node, "PUT " + key), "written");
    }

    /** The first read that each running application answers must have exactly these keys. */
    void expectKeys(final String keys) throws InterruptedException {
        for (final int node : running()) {
            await(call(node, "KEYS"), "keys [");
            expect(call(node, "KEYS"), "keys [" + keys + "]");
        }
    }

    void awaitMembers(final int node, final String members) throws InterruptedException {
        await(call(node, "QUORUM"), "members=" + members + ", explanation");
    }

    /** Changes one byte of a file in the state directory. */
    void damage(final int node, final String file, final int offset, final IntUnaryOperator change) throws IOException {
        final byte[] content = Files.readAllBytes(stateOf(node).resolve(file));
        content[offset] = (byte) change.applyAsInt(content[offset] & 0xFF);
        Files.write(stateOf(node).resolve(file), content);
    }

    ClusterId identityOf(final int node) {
        return new RosterFile(StateFiles.in(stateOf(node)), NodeId.of(node))
                .read()
                .identity()
                .cluster();
    }

    Path stateFileOf(final int node) throws IOException {
        return new NodeFolder(stateOf(node), NodeId.of(node)).stateFiles().get(0);
    }
}
