/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.daemon.Daemon;
import io.totemic.systemtests.harness.CProgram;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Three daemons with the heap that the launcher gives them, and clients that take all they can: each kind in turn, then
 * all at once. Beside them a modest client on each node does what Pacemaker and a probe do.
 */
@Command(
        name = "greedy-clients",
        description = "Lets C programs and HTTP clients take all they can: no node may end, and modest ones must work.")
public final class GreedyClientsScenario extends Scenario {

    private static final int NODES = 3;
    private static final int MIB = 1024 * 1024;
    private static final int START_ATTEMPTS = 20;
    private static final int LONG_LIMIT_S = 170;

    /** As in the script {@code totemic}. */
    private static final List<String> HEAP = List.of(
            "-XX:+UseSerialGC", "-Xms96m", "-Xmx320m", "-Xmn24m", "-XX:SurvivorRatio=3", "-XX:+ExitOnOutOfMemoryError");

    /** A client that hangs may hold up the ring for 10 s. */
    private static final long ROUND_LIMIT_MS = 15_000;

    private static final List<String> KINDS =
            List.of("flood", "deaf", "keys", "trackers", "connections", "responses", "heads", "bodies", "listeners");

    @Mixin
    private RingOptions options;

    @Option(names = "--clients", defaultValue = "50", description = "Greedy clients; by default ${DEFAULT-VALUE}.")
    private int clients;

    @Option(names = "--seconds", defaultValue = "15", description = "How long each input lasts.")
    private int seconds;

    @Option(
            names = "--inputs",
            split = ",",
            defaultValue = "long,flood,deaf,keys,trackers,connections,responses,heads,bodies,listeners,all",
            description = "By default ${DEFAULT-VALUE}.")
    private List<String> inputs;

    private final List<NodeProcess> started = new ArrayList<>();
    private Hosts hosts;
    private Ring ring;
    private Path program;

    @Override
    protected String title() {
        return "Greedy clients: " + clients + " of them at " + NODES + " daemons with a heap of 320 MiB";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        try (Namespaces spaces = new Namespaces("greedy", NODES);
                Ring nodes = new Ring(
                        options, spaces, NODES, options.configuration(spaces, NODES, List.of("token: 5000")))) {
            hosts = spaces;
            ring = nodes;
            program = CProgram.compile(
                    getClass(), "greedy-client", ring.directory(), "-lcpg", "-l:libcmap.so.4", "-lpthread");
            ring.nodes().forEach(node -> ring.startMember(node, List.of(), daemon(), List.of()));
            ring.awaitRing();
            final long formations = ring.formations();
            awaitClientsServed();
            for (final String input : inputs) {
                if (input.equals("long")) {
                    sendLongMessages();
                } else {
                    press(input);
                }
            }
            claimAllIsReturned();
            report().claim(ring.formations() == formations, "the ring has not changed");
        } finally {
            started.forEach(NodeProcess::beginToKill);
        }
    }

    private static List<String> daemon() {
        return Commands.java(Stream.concat(HEAP.stream(), Stream.of(Daemon.class.getName(), "node"))
                .toArray(String[]::new));
    }

    /** Also loads the classes for metrics. */
    private void awaitClientsServed() throws InterruptedException {
        long failures = 1;
        for (int attempt = 0; failures > 0; attempt++) {
            ScenarioFailure.unless(attempt < START_ATTEMPTS, "the nodes do not serve their clients");
            failures = 0;
            for (final NodeProcess client : startModest(4)) {
                failures += resultOf(client).number(1);
            }
        }
    }

    private static NodeProcess.Line resultOf(final NodeProcess client) throws InterruptedException {
        final NodeProcess.Line done = client.await("DONE", 0);
        client.kill();
        return done;
    }

    private List<NodeProcess> startModest(final int forSeconds) {
        return Ring.nodes(NODES).stream()
                .map(node -> start(node, "modest", forSeconds, options.httpPort(node)))
                .toList();
    }

    private NodeProcess start(final int node, final Object... arguments) {
        final List<String> command = new ArrayList<>(hosts.in(node));
        // The greedy ones must not win by taking the processors away from the nodes.
        command.addAll(List.of("nice", arguments[0].equals("modest") ? "-n0" : "-n10", program.toString()));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        final NodeProcess client = new NodeProcess(node, command, ring.directory());
        started.add(client);
        return client;
    }

    private void sendLongMessages() throws InterruptedException {
        exchange("three senders on one node, two nodes only receive", List.of(1, 1, 1), List.of(2, 3), true);
        exchange("senders on all nodes, one only receives", List.of(2, 2, 2, 3), List.of(1), true);
        exchange("senders that read only between their calls", List.of(1, 1, 2, 3), List.of(), false);
    }

    private void exchange(
            final String what, final List<Integer> senders, final List<Integer> receivers, final boolean hasThread)
            throws InterruptedException {
        final int members = senders.size() + receivers.size();
        final String group = "long-" + started.size();
        final int bytes = 60 * MIB;
        final List<NodeProcess> all = new ArrayList<>();
        for (int i = 0; i < members; i++) {
            final boolean isSender = i < senders.size();
            final int node = isSender ? senders.get(i) : receivers.get(i - senders.size());
            all.add(start(
                    node,
                    "long",
                    LONG_LIMIT_S,
                    group,
                    isSender ? bytes : 0,
                    members,
                    senders.size(),
                    hasThread ? 1 : 0));
        }
        final List<List<String>> results = new ArrayList<>();
        for (final NodeProcess client : all) {
            results.add(client.await("DONE", 0).fields());
        }
        all.forEach(NodeProcess::beginToKill);
        report().claim(
                        results.stream().distinct().count() == 1
                                && results.get(0).subList(0, 2).equals(List.of(String.valueOf(senders.size()), "0")),
                        "%d MiB each, %s: all have received all, whole and in one order %s",
                        bytes / MIB,
                        what,
                        results.stream().distinct().toList());
        claimAlive();
    }

    private void press(final String input) throws InterruptedException {
        final List<NodeProcess> modest = startModest(seconds);
        final List<NodeProcess> greedy = new ArrayList<>();
        final List<NodeProcess> readers = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            final String kind = input.equals("all") ? KINDS.get(i % KINDS.size()) : input;
            // Most are on one node. Those that send have partners on the others.
            final boolean isSending = kind.equals("flood") || kind.equals("deaf");
            final int node = isSending && i % 4 == 3 ? 2 + i / 4 % (NODES - 1) : 1;
            final int bytes =
                    input.equals("all") && kind.equals("deaf") && i % 2 == 0 ? 60 * MIB : i % 5 == 0 ? 2000 : 1_000_000;
            greedy.add(
                    isSending
                            ? start(node, kind, seconds, kind + started.size() / 2, bytes)
                            : start(node, kind, seconds, options.httpPort(node)));
            if (kind.equals("flood")) {
                readers.add(greedy.get(i));
            }
        }
        for (final NodeProcess client : modest) {
            final NodeProcess.Line done = resultOf(client);
            final NodeProcess.Line budget = client.await("BUDGET", 0);
            report().claim(
                            done.number(0) > 0 && done.number(1) == 0 && done.number(2) < ROUND_LIMIT_MS,
                            "%s, node %d: %d failures of the modest client, longest of %d rounds %d ms; at most"
                                    + " %s of %s MiB used, %d refusals so far",
                            input,
                            client.node(),
                            done.number(1),
                            done.number(0),
                            done.number(2),
                            mib(budget.number(0)),
                            mib(budget.number(1)),
                            budget.number(2));
        }
        long wrong = 0;
        long received = 0;
        for (final NodeProcess reader : readers) {
            final NodeProcess.Line done = reader.await("DONE", 0);
            received += done.number(0);
            wrong += done.number(1) + done.number(2);
        }
        if (!readers.isEmpty()) {
            report().claim(
                            received > 0 && wrong == 0,
                            "%s: slow readers have received %d messages; %d gaps or disconnections",
                            input,
                            received,
                            wrong);
        }
        for (final NodeProcess client : greedy) {
            client.kill();
        }
        claimAlive();
    }

    private static String mib(final long bytes) {
        return String.format(Locale.ROOT, "%.1f", bytes / (double) MIB);
    }

    private void claimAlive() {
        for (final NodeProcess node : ring.processes()) {
            if (!node.isAlive() || node.log().stream().anyMatch(line -> line.contains("OutOfMemoryError"))) {
                report().claim(false, "node %d has run out of memory or ended%s", node.node(), node.lastOutput());
                report().end();
            }
        }
    }

    /** Only the keys stay, which have a thirty-second of the budget. */
    private void claimAllIsReturned() throws InterruptedException {
        for (final NodeProcess client : startModest(12)) {
            resultOf(client);
            final NodeProcess.Line budget = client.await("BUDGET", 0);
            report().claim(
                            budget.number(3) >= 0 && budget.number(3) < budget.number(1) / 32 + MIB / 2,
                            "node %d has not run out of memory, and %s MiB of its budget are still used",
                            client.node(),
                            mib(budget.number(3)));
        }
    }
}
