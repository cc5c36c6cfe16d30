/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.demo;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.ShutdownSignal;
import io.totemic.node.Loopback;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Forms a ring of child processes on loopback, breaks and restores it, and checks the guarantees at each step. */
@Command(
        name = "demo",
        mixinStandardHelpOptions = true,
        description =
                "Form a ring of nodes on 127.0.0.1, .2, ...; send messages, kill a node, restart it, and check that"
                        + " all nodes deliver the same messages in the same order.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:all checks passed",
            "1:a check failed, or the nodes could not be started",
            "130:ended by Ctrl-C before the end of the demonstration"
        })
public final class DemoCommand implements Callable<Integer> {

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(names = "--nodes", defaultValue = "3", description = "Number of nodes, 2..9; ${DEFAULT-VALUE} by default.")
    private int nodes;

    @Option(names = "--messages", defaultValue = "1000", description = "Number of messages of each writer in a round.")
    private int messages;

    @Option(names = "--once", description = "End after the checks instead of staying up.")
    private boolean isOnce;

    @Option(names = "--keepers", description = "Start keepers that admit clients instead, and print how to connect.")
    private boolean hasKeepers;

    @Option(
            names = "--port",
            defaultValue = "5405",
            description = "UDP port of all nodes; ${DEFAULT-VALUE} by default. On a host that has only 127.0.0.1,"
                    + " node 1 has this port, and the others use the next ones.")
    private int port;

    @Option(
            names = "--http-port",
            defaultValue = "7626",
            description = "HTTP port of node 1, the others use the next ones; ${DEFAULT-VALUE} by default.")
    private int httpPort;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (hasKeepers && specification.commandLine().getParseResult().hasMatchedOption("--messages")) {
            throw new CommandLine.ParameterException(
                    specification.commandLine(), "--messages has no effect with --keepers");
        }
        final DemoPlan plan;
        try {
            plan = new DemoPlan(
                    nodes, port, httpPort, messages, hasKeepers, !Loopback.hasAddressesFor(DemoPlan.MAX_NODES));
        } catch (final IllegalArgumentException outside) {
            throw new CommandLine.ParameterException(specification.commandLine(), outside.getMessage());
        }
        final List<String> obstacles = plan.obstacles();
        if (!obstacles.isEmpty()) {
            obstacles.forEach(obstacle -> System.err.println("totemic demo: " + obstacle));
            System.err.println("totemic demo: nothing was started; choose other ports with --port and --http-port");
            return ExitStatus.FAILED;
        }
        final Narrator narrator = new Narrator(System.out);
        final DemoCluster cluster = new DemoCluster(plan, narrator);
        final CountDownLatch received = new CountDownLatch(1);
        final ShutdownSignal signal = ShutdownSignal.watch(() -> {
            cluster.close();
            return received.getCount() == 0 ? ExitStatus.OK : ExitStatus.INTERRUPTED;
        });
        try (cluster) {
            return run(plan, cluster, narrator, received, signal);
        }
    }

    private int run(
            final DemoPlan plan,
            final DemoCluster cluster,
            final Narrator narrator,
            final CountDownLatch received,
            final ShutdownSignal signal)
            throws IOException, InterruptedException {
        try {
            narrator.title(String.format(
                    "Totemic demo: %d nodes on %s, encrypted with a key of their own, token " + "timeout 1000 ms",
                    plan.nodeCount(), plan.places()));
            final Optional<KeepersStory> keepers =
                    hasKeepers ? Optional.of(new KeepersStory(plan, cluster, narrator)) : Optional.empty();
            if (keepers.isPresent()) {
                keepers.get().tell();
            } else {
                new DemoStory(plan, cluster, narrator).tell();
            }
            narrator.say("all checks passed");
            received.countDown();
            if (!isOnce && keepers.isPresent()) {
                keepers.get().stayUp();
            } else if (!isOnce) {
                stayUp(plan, cluster, narrator);
            }
            if (!cluster.end()) {
                throw new DemoFailure("a node did not leave the ring and exit");
            }
            narrator.say("all nodes have left the ring and exited");
            signal.disarmOrAwaitEnd();
            return ExitStatus.OK;
        } catch (final DemoFailure failure) {
            signal.disarmOrAwaitEnd();
            narrator.say("FAILED: %s", failure.getMessage());
            failure.logs().forEach(System.err::println);
            return ExitStatus.FAILED;
        }
    }

    private static void stayUp(final DemoPlan plan, final DemoCluster cluster, final Narrator narrator)
            throws IOException, InterruptedException {
        narrator.say("the ring stays up, and each node shows it on a page; you may kill any of them:");
        for (final DemoChild child : cluster.children()) {
            narrator.detail(
                    "%s  process %d  http://%s/",
                    child.name(), child.pid(), plan.http(child.node()).address());
        }
        narrator.detail("as JSON: curl http://%s/cluster/members", plan.http(1).address());
        narrator.detail("Ctrl-C ends all nodes");
        cluster.watch(System.in);
    }
}
