/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.queues;

import io.totemic.systemtests.harness.Cables;
import io.totemic.systemtests.harness.Hosts;
import io.totemic.systemtests.harness.LoopDisk;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.RingOptions;
import io.totemic.systemtests.harness.Scenario;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Three workers put and do jobs, and run a timer. Each round has a kill, a cut cable and a power failure of all. */
@Command(
        name = "queues",
        description = "A work queue and a timer through kills, cuts and power failures of all nodes. Needs root.")
public final class QueuesScenario extends Scenario {
    private static final int NODES = 3;
    private static final int DISK_MEBIBYTES = 48;
    private static final long LIMIT_S = 180;

    /** Jobs flow during and after each of the three faults. */
    private static final int PHASES_OF_ROUND = 6;

    @Mixin
    private RingOptions options;

    @Option(
            names = "--jobs",
            defaultValue = "100000",
            description = "Confirmed jobs, at least; by default ${DEFAULT-VALUE}.")
    private int jobs;

    @Option(names = "--rounds", defaultValue = "3", description = "Rounds; by default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--loopback",
            description = "Use 127.0.0.x and iptables instead of namespaces; only in a namespace without a network.")
    private boolean isOnLoopback;

    private final JobLedger ledger = new JobLedger();
    private final Set<Integer> working = new TreeSet<>();
    private Ring ring;

    @Override
    protected String title() {
        return jobs + " jobs and a timer on " + NODES + " processes, through " + rounds + " rounds of faults";
    }

    @Override
    protected void run() throws Exception {
        ScenarioFailure.unless(jobs > 0 && rounds > 0, "--jobs and --rounds must be at least 1");
        ScenarioFailure.unless(LoopDisk.isPossible(), "this needs root, and loop devices");
        try (Hosts hosts = Cables.hosts("totemic-queues", NODES, isOnLoopback);
                LoopDisk first = new LoopDisk(DISK_MEBIBYTES);
                LoopDisk second = new LoopDisk(DISK_MEBIBYTES);
                LoopDisk third = new LoopDisk(DISK_MEBIBYTES);
                Ring started = new Ring(options, hosts, NODES, options.configuration(hosts, NODES, List.of()))) {
            ring = started;
            final List<LoopDisk> disks = List.of(first, second, third);
            for (final int node : ring.nodes()) {
                ring.configure(
                        node,
                        options.configuration(hosts, NODES, List.of())
                                .with(
                                        "system",
                                        "state_dir: " + disks.get(node - 1).path())
                                .toString());
                start(node);
            }
            work(ring.nodes(), "all have started");
            for (int round = 0; round < rounds; round++) {
                round(hosts, disks, 1 + round % NODES);
            }
            drain();
            ledger.claimAll(report());
        }
    }

    private void start(final int node) {
        ring.startChild(
                "queue-worker",
                node,
                List.of("--first", String.valueOf((long) ring.lives().size() << Integer.SIZE)));
    }

    private void round(final Hosts hosts, final List<LoopDisk> disks, final int victim) throws Exception {
        final List<Integer> others = ring.nodesBut(victim);
        ring.kill(victim);
        work(others, "node " + victim + " is killed");
        start(victim);
        work(ring.nodes(), "it is back");

        Cables.setCut(hosts, victim, true);
        work(others, "node " + victim + " is cut off");
        Cables.setCut(hosts, victim, false);
        work(ring.nodes(), "it is back");

        failPower(disks);
        others.forEach(this::start);
        work(others, "the power is back, but not for node " + victim);
        start(victim);
        work(ring.nodes(), "it is back");
    }

    private void failPower(final List<LoopDisk> disks) throws IOException, InterruptedException {
        ring.processes().forEach(NodeProcess::beginToKill);
        for (final int node : ring.nodes()) {
            ring.kill(node);
        }
        boolean isCacheLost = true;
        for (final LoopDisk disk : disks) {
            isCacheLost &= disk.losePower();
        }
        report().claim(isCacheLost, "all were killed at once, and each disk lost a file that was not synced");
    }

    /** Waits until the jobs of a phase are confirmed, each of these nodes has done one, and the timer has fired. */
    private void work(final List<Integer> nodes, final String phase) throws Exception {
        collect();
        working.clear();
        final int wanted = ledger.confirmed() + 1 + jobs / (1 + rounds * PHASES_OF_ROUND);
        final long beganMs = System.currentTimeMillis();
        await(
                "jobs and the timer go on when " + phase,
                () -> ledger.confirmed() >= wanted && working.containsAll(nodes) && ledger.hasFiredAfter(beganMs));
        report().say("%s: %d jobs confirmed", phase, ledger.confirmed());
    }

    private void drain() throws Exception {
        for (final NodeProcess process : ring.processes()) {
            process.ask("STOP", "STOPPED");
        }
        await("the queue is empty", () -> ring.process(1).ask("COUNT", "COUNTS").number(0) == 0);
        // Each answer follows all earlier reports of its process.
        for (final NodeProcess process : ring.processes()) {
            report().claim(
                            process.ask("COUNT", "COUNTS").number(1) == 0,
                            "node %d knows of no dead job",
                            process.node());
        }
        collect();
    }

    private void await(final String what, final Callable<Boolean> holds) throws Exception {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(LIMIT_S);
        while (!holds.call()) {
            for (final NodeProcess process : ring.processes()) {
                if (!process.isAlive() || System.nanoTime() - endNs > 0) {
                    throw new ScenarioFailure(
                            "waited in vain until " + what + ". Node " + process.node() + process.lastOutput());
                }
            }
            Thread.sleep(100);
            collect();
        }
    }

    private void collect() {
        for (final NodeProcess process : ring.lives()) {
            for (final NodeProcess.Line line : process.drain()) {
                ledger.add(line);
                if (line.word().equals("ACKNOWLEDGED")) {
                    working.add(process.node());
                }
            }
        }
    }
}
