/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Each of three keepers is restarted in turn, then killed, then cut off. No client may lose anything. */
@Command(
        name = "sessions",
        description = "Clients hold on, half of them behind haproxy, while each keeper fails in turn.")
public final class SessionsScenario extends Scenario {

    private static final int CLIENTS_HOST = 4;
    private static final int FIRST_PROCESS = 101;
    private static final int STOP_LIMIT_S = 45;
    private static final int WATCHER_BYTES_MAX = 50_000;

    /** All hosts share this machine, so each fault waits until the last move and the compilers have left it room. */
    private static final Duration CALM = Duration.ofSeconds(15);

    /** For the same reason, a keeper starts again only when its clients have moved. */
    private static final Duration DOWN_FOR = Duration.ofSeconds(6);

    private static final Duration CUT_FOR = Duration.ofSeconds(12);
    private static final String BALANCER = "https://127.0.0.1:7627";

    /** As docs/reference/keepers.md has it. */
    @SuppressWarnings("InlineFormatString") // the text is too long to stand in its call
    private static final String HAPROXY = """
            listen totemic
                mode tcp
                bind 127.0.0.1:7627
                balance roundrobin
                timeout connect 500ms
                timeout client 60s
                timeout server 60s
                retries 2
                option redispatch 1
                server one %s check
                server two %s check
                server three %s check
            """;

    @Mixin
    private RingOptions options;

    @Option(names = "--clients", defaultValue = "50", description = "By default ${DEFAULT-VALUE}.")
    private int clients;

    private final List<NodeProcess> others = new ArrayList<>();

    private Namespaces hosts;
    private KeeperRing ring;

    @Override
    protected String title() {
        return clients + " clients lead, hold, consume and count while each keeper is restarted, killed and cut off";
    }

    @Override
    protected void run() throws Exception {
        Namespaces.requirePossible();
        ScenarioFailure.unless(Commands.status(List.of("haproxy", "-v")) == 0, "install haproxy first");
        try (Namespaces spaces = new Namespaces("totemic-sessions", CLIENTS_HOST);
                KeeperRing keepers = new KeeperRing(options, spaces)) {
            hosts = spaces;
            ring = keepers;
            Credentials.create(
                    ring.directory(), ring.nodes().stream().map(hosts::address).toList());
            ring.nodes().forEach(ring::startNode);
            ring.awaitReady();
            try {
                play(ring.nodes().stream()
                        .map(node -> "https://" + ring.address(node))
                        .toList());
            } finally {
                others.forEach(NodeProcess::beginToKill);
            }
            report().claim(ring.exceptions().isEmpty(), "no keeper has logged an exception %s", ring.exceptions());
        }
    }

    private void play(final List<String> servers) throws IOException, InterruptedException {
        Files.writeString(
                ring.directory().resolve("haproxy.cfg"),
                HAPROXY.formatted(ring.address(1), ring.address(2), ring.address(3)));
        start(List.of("haproxy", "-db", "-f", "haproxy.cfg"));
        final NodeProcess watcher = startJava(MeteredWatcher.class, servers);
        final long firstRead = watcher.ask("MEASURE", "BYTES").number(0);
        final List<NodeProcess> commands = List.of(startLocked(servers), startLocked(List.of(BALANCER)));
        final List<NodeProcess> occupants = List.of(startOccupants(servers), startOccupants(List.of(BALANCER)));

        final Rivals rivals = startRivals(servers);
        Thread.sleep(CALM.toMillis());
        watcher.ask("MEASURE", "BYTES");
        final long beganNs = System.nanoTime();
        for (final int node : ring.nodes()) {
            ring.stop(node, STOP_LIMIT_S);
            restart(node, "restarted");
        }
        final NodeProcess.Line bytes = watcher.ask("MEASURE", "BYTES");
        final long restartsS = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNs);
        for (final int node : ring.nodes()) {
            ring.kill(node);
            restart(node, "killed");
        }
        for (final int node : ring.nodes()) {
            hosts.setCut(0, node, Namespaces.Cut.SILENT, true);
            Thread.sleep(CUT_FOR.toMillis());
            hosts.setCut(0, node, Namespaces.Cut.SILENT, false);
            ring.awaitReady();
            sayDone(node, "cut off");
        }

        report().say(
                        "in the %d s of the restarts, a watcher of %d entries used %d bytes, and an idle client %d;"
                                + " the first read took %d",
                        restartsS, MeteredWatcher.ENTRIES, bytes.number(0), bytes.number(1), firstRead);
        report().claim(
                        bytes.number(0) - bytes.number(1) < WATCHER_BYTES_MAX,
                        "the watch has cost %d bytes, less than %d",
                        bytes.number(0) - bytes.number(1),
                        WATCHER_BYTES_MAX);
        report().claim(
                        commands.stream().allMatch(NodeProcess::isAlive),
                        "both commands under totemic lock still run %s",
                        commands.stream()
                                .flatMap(command -> command.log().stream())
                                .toList());
        rivals.stop();
        rivals.check(report());
        checkOccupants(occupants);
    }

    private void checkOccupants(final List<NodeProcess> occupants) throws InterruptedException {
        for (final NodeProcess process : occupants) {
            process.send("STOP");
        }
        for (final NodeProcess process : occupants) {
            process.await("STOPPED", 0);
        }
        final NodeProcess.Line end = occupants.get(0).ask("SUM", "SUM");
        final List<String> failures =
                reported("FAILED").map(line -> String.join(" ", line.fields())).toList();
        report().claim(
                        failures.isEmpty(),
                        "no lease has lapsed, no token has changed, no entry has vanished, and no call has failed %s",
                        failures.stream().distinct().limit(3).toList());
        final long counted = reported("COUNTED").count();
        report().claim(
                        end.number(0) == counted,
                        "the counters have %d of %d confirmed increments",
                        end.number(0),
                        counted);
        final long begun = reported("BEGUN").count();
        final long distinct =
                reported("BEGUN").map(line -> line.text(0)).distinct().count();
        final long put = reported("PUT").count();
        report().claim(
                        begun == distinct && distinct + end.number(1) == put,
                        "of %d jobs, %d were begun, %d of them again, and %d still wait",
                        put,
                        distinct,
                        begun - distinct,
                        end.number(1));
        report().say(
                        "the slowest increment took %d ms",
                        reported("COUNTED")
                                .mapToLong(line -> line.number(0))
                                .max()
                                .orElseThrow());
    }

    private Stream<NodeProcess.Line> reported(final String word) {
        return others.stream().flatMap(process -> process.reported(word).stream());
    }

    private void restart(final int node, final String what) throws InterruptedException {
        Thread.sleep(DOWN_FOR.toMillis());
        ring.startNode(node);
        ring.awaitReady();
        sayDone(node, what);
    }

    private void sayDone(final int node, final String what) throws InterruptedException {
        Thread.sleep(CALM.toMillis());
        report().say(
                        "keeper %d was %s, and is back; %d failures so far",
                        node, what, reported("FAILED").count());
    }

    private NodeProcess start(final List<String> program) {
        return start(CLIENTS_HOST, program);
    }

    private NodeProcess start(final int host, final List<String> program) {
        final List<String> command = new ArrayList<>(hosts.in(host));
        command.addAll(program);
        others.add(new NodeProcess(FIRST_PROCESS + others.size(), command, ring.directory()));
        return others.get(others.size() - 1);
    }

    private NodeProcess startJava(final Class<?> main, final List<String> servers) {
        final List<String> command = Commands.java(
                "-Xms256m", "-Xmx256m", "-XX:TieredStopAtLevel=1", ClientsScenario.ONE_KEY_SHARE, main.getName());
        command.addAll(servers);
        return start(command);
    }

    private NodeProcess startOccupants(final List<String> servers) throws InterruptedException {
        final NodeProcess process = startJava(Occupants.class, servers);
        process.send("START " + clients / 2);
        process.await("SETTLED", clients / 2 - 1);
        return process;
    }

    private Rivals startRivals(final List<String> servers) throws InterruptedException {
        final Rivals rivals = new Rivals(
                startJava(Rival.class, servers),
                List.of(
                        start(Rivals.pythonCommand("direct", servers)),
                        start(Rivals.pythonCommand("balanced", List.of(BALANCER))),
                        start(1, Rivals.pythonCommand(Rivals.CUT, servers))));
        rivals.awaitStart();
        return rivals;
    }

    private NodeProcess startLocked(final List<String> servers) throws InterruptedException {
        final NodeProcess process = start(Commands.totemic(
                "lock",
                "--servers=" + String.join(",", servers),
                "--token-file=" + Credentials.TOKEN,
                "--ca=" + Credentials.CERTIFICATE,
                "migration " + others.size(),
                "--",
                "sh",
                "-c",
                "echo " + NodeProcess.MARK + " RUNS; exec sleep 3600"));
        process.await("RUNS", 0);
        return process;
    }
}
