/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A cluster of Totemic. Its processes are nodes as an operator starts them, or members: nodes that belong to a group
 * and take commands.
 */
public class Ring extends Cluster {

    /**
     * When waiting for a ring is given up, in seconds. On a busy host the start of a JVM alone may take a minute;
     * claims about time are made from the logs.
     */
    private static final long LIMIT_S = 180;

    private static final String CONFIGURATION = "corosync.conf";

    private final RingOptions options;
    private final Hosts hosts;
    private final int nodeCount;

    /** On the loopback interface, with further lines for section totem. */
    public Ring(final RingOptions options, final int nodeCount, final String... totem) {
        this(options, Hosts.LOOPBACK, nodeCount, options.configuration(Hosts.LOOPBACK, nodeCount, List.of(totem)));
    }

    /** On these hosts, with this configuration. */
    @SuppressWarnings("this-escape") // the method is final, and its folder is ready
    public Ring(final RingOptions options, final Hosts hosts, final int nodeCount, final CorosyncConf configuration) {
        super(options.isKept(), LIMIT_S);
        this.options = options;
        this.hosts = hosts;
        this.nodeCount = nodeCount;
        write(directory().resolve(CONFIGURATION), configuration.toString());
    }

    private static void write(final Path file, final String text) {
        try {
            Files.writeString(file, text);
        } catch (final IOException failure) {
            throw new UncheckedIOException(file + " cannot be written", failure);
        }
    }

    /** Where its nodes listen. */
    public final RingOptions options() {
        return options;
    }

    /** All nodes of the nodelist. */
    public final List<Integer> nodes() {
        return nodes(nodeCount);
    }

    /** All nodes of the nodelist but these. */
    public final List<Integer> nodesBut(final Integer... others) {
        return nodes().stream().filter(node -> !List.of(others).contains(node)).toList();
    }

    /** Gives a node a configuration of its own. */
    public final void configure(final int node, final String text) {
        write(directory().resolve("corosync-" + node + ".conf"), text);
    }

    /** The configuration of a node: its own one, if it has one. */
    public final Path configurationOf(final int node) {
        final Path own = directory().resolve("corosync-" + node + ".conf");
        return Files.exists(own) ? own : directory().resolve(CONFIGURATION);
    }

    /** What tells a process which node it is. */
    public final List<String> arguments(final int node) {
        return List.of("--config", configurationOf(node).toString(), "--node-id", String.valueOf(node));
    }

    private List<String> withHttp(final int node) {
        final List<String> arguments = new ArrayList<>(arguments(node));
        arguments.addAll(List.of("--http", "127.0.0.1:" + options.httpPort(node)));
        return arguments;
    }

    /** The answer of a node on the loopback interface to {@code GET path}. */
    public final JsonNode get(final int node, final String path) throws IOException {
        final URI uri = URI.create("http://127.0.0.1:" + options.httpPort(node) + path);
        try (InputStream answer = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(answer);
        }
    }

    /** Runs a command of {@code totemic}, such as {@code status}, where a node is. */
    public final Commands.Output tool(final int node, final String... arguments) throws InterruptedException {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.addAll(Commands.totemic(arguments));
        return Commands.run(withState(node, command), directory());
    }

    /** Starts {@code totemic node}. */
    @Override
    public NodeProcess startNode(final int node) {
        return start(node, List.of(), Commands.totemic("node"), withHttp(node));
    }

    /** Starts {@code totemic node} by way of the command {@code by}, and lets it find out which node it is. */
    public final NodeProcess startUnnumberedNode(final int node, final List<String> by) {
        return start(
                node,
                by,
                Commands.totemic("node"),
                List.of("--config", configurationOf(node).toString(), "--http", "127.0.0.1:" + options.httpPort(node)));
    }

    /** Starts a member; {@code more} are options of {@code member}. */
    public final NodeProcess startMember(final int node, final String... more) {
        return startMember(node, List.of(), List.of(more));
    }

    /** Starts a member by way of {@code by}, a command that runs the one behind it. */
    public final NodeProcess startMember(final int node, final List<String> by, final List<String> more) {
        return startMember(node, by, child("member"), more);
    }

    /** Starts a member with a command of its own, which takes the options of {@code member}. */
    public final NodeProcess startMember(
            final int node, final List<String> by, final List<String> command, final List<String> more) {
        final List<String> arguments = new ArrayList<>(withHttp(node));
        arguments.addAll(more);
        return start(node, by, command, arguments);
    }

    /** Starts another child of this module, which takes a configuration, the number of its node, and {@code more}. */
    public final NodeProcess startChild(final String name, final int node, final List<String> more) {
        final List<String> arguments = new ArrayList<>(arguments(node));
        arguments.addAll(more);
        return start(node, List.of(), child(name), arguments);
    }

    /** The command line of a child of this module; flags are for its JVM. */
    public static List<String> child(final String name, final String... flags) {
        final List<String> words = new ArrayList<>(List.of(flags));
        words.addAll(List.of("io.totemic.systemtests.SystemTests", name));
        return Commands.java(words.toArray(String[]::new));
    }

    private NodeProcess start(
            final int node, final List<String> by, final List<String> program, final List<String> arguments) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        command.addAll(by);
        command.addAll(program);
        command.addAll(arguments);
        return start(node, command);
    }

    /** Starts members on all nodes and waits until they are one ring and one group. */
    public final Ring withMembers() throws InterruptedException {
        try {
            nodes().forEach(this::startMember);
            awaitMembers();
        } catch (final ScenarioFailure | InterruptedException failure) {
            close();
            throw failure;
        }
        return this;
    }

    /** Waits until the running members are one ring and one group; returns the ring. */
    public final RingLog.Installed awaitMembers() throws InterruptedException {
        awaitGroup();
        return awaitRing();
    }
}
