/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.clientprotocol.Limits;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Clients come and go on three keepers, and then greedy ones join them. The ring must not notice either. */
@Command(name = "clients", description = "Clients come and go over TLS on three keepers, and then some flood them.")
public final class ClientsScenario extends Scenario {
    private static final int PERIODS = 6;
    private static final int GREEDY_CLIENTS = 16;
    private static final int FIRST_PROCESS = 101;
    private static final double GROWTH_MAX_MIB = 8;
    private static final Pattern HEAP_TOTAL = Pattern.compile("Total +\\d+ +(\\d+)");

    /** Keepers and clients share the machine. With this many clients, their cold JVMs leave little of a core idle. */
    private static final int CLIENTS_PER_CORE = 24;

    private static final int DEFAULT_CLIENTS_MAX = 200;

    /** By default, a third of a client's handshake goes into a second key, which the keepers never use. */
    static final String ONE_KEY_SHARE = "-Djdk.tls.namedGroups=x25519";

    @Mixin
    private RingOptions options;

    @Option(names = "--clients", description = "Clients at a time; on this machine, ${DEFAULT-VALUE} by default.")
    private int clients = Math.min(
            DEFAULT_CLIENTS_MAX, CLIENTS_PER_CORE * Runtime.getRuntime().availableProcessors());

    @Option(
            names = "--processes",
            defaultValue = "4",
            description = "JVMs that they share; by default ${DEFAULT-VALUE}.")
    private int processes;

    @Option(
            names = "--seconds",
            defaultValue = "300",
            description = "How long they come and go; by default ${DEFAULT-VALUE}.")
    private int seconds;

    @Option(
            names = "--flood-seconds",
            defaultValue = "30",
            description = "How long the flood lasts; by default ${DEFAULT-VALUE}.")
    private int floodSeconds;

    private final List<NodeProcess> lives = new ArrayList<>();

    @Override
    protected String title() {
        return clients + " clients in " + processes + " JVMs come and go on three keepers for " + seconds + " s";
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(
                processes > 0 && clients > 0 && clients % processes == 0,
                "--clients must be a multiple of --processes");
        try (KeeperRing ring = new KeeperRing(options)) {
            Credentials.create(ring.directory());
            ring.nodes().forEach(ring::startNode);
            ring.awaitRing();
            try {
                final NodeProcess greedy = startWithoutClients(ring);
                comeAndGo(ring);
                flood(ring, greedy);
            } finally {
                lives.forEach(NodeProcess::beginToKill);
            }
            claimNothingLeft(ring);
            final Collection<Holding> holdings = Holding.of(reported("HELD"));
            final List<Holding> wrong = Holding.violations(holdings);
            report().claim(
                            holdings.size() >= clients && wrong.isEmpty(),
                            "%d grants had no overlap, and growing tokens%s",
                            holdings.size(),
                            firstOf(wrong));
            report().claim(
                            ring.exceptions().isEmpty(),
                            "no keeper has logged an exception%s",
                            firstOf(ring.exceptions()));
        }
    }

    private static String firstOf(final List<?> faults) {
        return faults.isEmpty() ? "" : ", but for " + faults.size() + " such as " + faults.get(0);
    }

    private NodeProcess start(final Ring ring, final String order) {
        // In the small heap of a daemon, collections would stop all clients of a process at once.
        final List<String> command =
                Commands.java("-Xms512m", "-Xmx512m", "-Xmn256m", ONE_KEY_SHARE, Visitors.class.getName());
        // The clients would have hosts of their own, so the keepers get the processors first.
        command.add(0, "nice");
        command.addAll(KeeperRing.servers(options));
        final NodeProcess process = new NodeProcess(FIRST_PROCESS + lives.size(), command, ring.directory());
        lives.add(process);
        process.send(order);
        return process;
    }

    /** One call loads the classes of the client, which would take far longer once the machine is busy. */
    private NodeProcess startWithoutClients(final Ring ring) throws InterruptedException {
        final NodeProcess process = start(ring, "COUNT");
        process.await("PRESENT", 0);
        return process;
    }

    private List<NodeProcess.Line> reported(final String word) {
        return lives.stream()
                .flatMap(process -> process.reported(word).stream())
                .toList();
    }

    /** Each period but the first begins with the death of a process, whose clients say no goodbye. */
    private void comeAndGo(final Ring ring) throws InterruptedException {
        final long formations = ring.formations();
        final int share = clients / processes;
        final List<NodeProcess> visitors = new ArrayList<>();
        while (visitors.size() < processes) {
            visitors.add(startWithoutClients(ring));
        }
        for (final NodeProcess process : visitors) {
            process.send("VISIT " + share);
            process.await("ARRIVED", 0);
        }
        final double[] heapsMib = new double[PERIODS];
        for (int period = 0; period < PERIODS; period++) {
            if (period > 0) {
                lives.get(lives.size() - 1).kill();
                start(ring, "VISIT " + share);
            }
            Thread.sleep(TimeUnit.SECONDS.toMillis(seconds) / PERIODS);
            for (final NodeProcess keeper : ring.processes()) {
                heapsMib[period] = Math.max(heapsMib[period], liveHeapMib(keeper));
            }
            report().say(
                            "%d sessions so far; the largest live heap of a keeper is %.1f MiB",
                            reported("CAME").size(), heapsMib[period]);
        }
        claimSameRing(ring, formations);
        final List<String> failures = reported("FAILED").stream()
                .map(line -> String.join(" ", line.fields()))
                .toList();
        report().claim(failures.isEmpty(), "no call has failed%s", firstOf(failures));
        final double growthMib = heapsMib[PERIODS - 1] - heapsMib[1];
        report().claim(
                        growthMib <= GROWTH_MAX_MIB,
                        "the heap has grown by %.1f MiB after the first third, at most %.0f",
                        growthMib,
                        GROWTH_MAX_MIB);
    }

    private void flood(final Ring ring, final NodeProcess greedy) throws InterruptedException {
        final long formations = ring.formations();
        greedy.send("FLOOD " + GREEDY_CLIENTS);
        greedy.await("ARRIVED", 0);
        greedy.await("WROTE", 0);
        final int before = Holding.of(reported("HELD")).size();
        TimeUnit.SECONDS.sleep(floodSeconds);
        final int grants = Holding.of(reported("HELD")).size() - before;
        greedy.kill();
        report().say(
                        "%d greedy clients have made %d large writes; %d were not done",
                        GREEDY_CLIENTS, greedy.count("WROTE"), greedy.count("REFUSED"));
        report().claim(grants > 0, "the others went on getting locks");
        report().figure("they got %.1f locks a second", (double) grants / floodSeconds);
        // A member that was lost at the end of the flood shows only in the next ring.
        Thread.sleep(Limits.WAIT_MAX.toMillis());
        claimSameRing(ring, formations);
    }

    private void claimSameRing(final Ring ring, final long formations) {
        final long more = ring.formations() - formations;
        report().claim(
                        more == 0 && ring.processes().stream().allMatch(NodeProcess::isAlive),
                        "all keepers run, and have installed %d new rings",
                        more);
    }

    private void claimNothingLeft(final Ring ring) throws InterruptedException {
        Thread.sleep(Limits.SESSION_TIMEOUT.plus(Limits.WAIT_MAX).toMillis());
        final NodeProcess counter = start(ring, "COUNT");
        try {
            final long left = counter.await("PRESENT", 0).number(0);
            report().claim(left == 0, "%d ephemeral entries have outlived their clients", left);
        } finally {
            counter.kill();
        }
    }

    /** The histogram comes after a full collection. */
    static double liveHeapMib(final NodeProcess keeper) throws InterruptedException {
        final String histogram = Commands.run(
                        List.of(
                                System.getProperty("java.home") + "/bin/jcmd",
                                String.valueOf(keeper.pid()),
                                "GC.class_histogram"),
                        Path.of("."))
                .text();
        final Matcher total = HEAP_TOTAL.matcher(histogram);
        ScenarioFailure.unless(total.find(), "jcmd has not measured node " + keeper.node() + ": " + histogram);
        return Double.parseDouble(total.group(1)) / (1 << 20);
    }
}
