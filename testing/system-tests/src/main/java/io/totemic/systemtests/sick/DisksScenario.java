/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.sick;

import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.systemtests.harness.Commands;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Deadlines;
import io.totemic.systemtests.harness.Histograms;
import io.totemic.systemtests.harness.LoopDisk;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.Ring;
import io.totemic.systemtests.harness.ScenarioFailure;
import io.totemic.systemtests.harness.Traffic;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The disk of one node hangs or is full. It holds the node's state directory and its log file. */
@Command(
        name = "disks",
        description = "Freezes and fills the disk of one node, while nodes restart and the nodelist changes."
                + " Needs root, ip and loop devices.")
public final class DisksScenario extends SickScenario {
    private static final long END_LIMIT_S = 30;
    private static final long FROZEN_S = 12;

    private enum Case {
        FROZEN,
        RESTART_OF_ANOTHER,
        START_WHEN_FULL,
        RELOAD_WHEN_FULL
    }

    @Option(names = "--cases", split = ",", description = "Of ${COMPLETION-CANDIDATES}; by default all.")
    private List<Case> cases = List.of(Case.values());

    @Override
    protected String title() {
        Namespaces.requirePossible();
        ScenarioFailure.unless(LoopDisk.isPossible(), "this needs loop devices");
        return "Disks: one node has an ext4 file system of its own";
    }

    @Override
    protected void run() throws Exception {
        for (final Case each : cases) {
            report().say("%s", each);
            try (Namespaces hosts = new Namespaces("totemic-disks", 4);
                    LoopDisk disk = new LoopDisk()) {
                switch (each) {
                    case FROZEN -> freeze(hosts, disk);
                    case RESTART_OF_ANOTHER -> restartAnother(hosts, disk);
                    case START_WHEN_FULL -> startWhenFull(hosts, disk);
                    case RELOAD_WHEN_FULL -> reloadWhenFull(hosts, disk);
                }
            }
        }
    }

    private static String on(final LoopDisk disk, final CorosyncConf configuration) {
        return configuration
                .with("system", "state_dir: " + disk.path().resolve("state"))
                .with("logging", "to_logfile: yes", "logfile: " + disk.path().resolve("corosync.log"))
                .toString();
    }

    /** Node 2 is a daemon, and so has a flight recorder. */
    private void freeze(final Namespaces hosts, final LoopDisk disk) throws Exception {
        try (Ring members = ring(hosts, 3, configuration(hosts, 3));
                Ring daemon = ring(hosts, 3, configuration(hosts, 3))) {
            members.nodesBut(2).forEach(members::startMember);
            members.awaitMembers();
            daemon.configure(2, on(disk, configuration(hosts, 3)));
            daemon.startNode(2);
            daemon.awaitLog(
                    List.of(2),
                    "a ring of all",
                    log -> log.installed().filter(ring -> ring.members().equals(daemon.nodes())));
            claimStatus(daemon, 2, 0, "");
            final Traffic traffic = new Traffic(members, report());
            traffic.write(300, 100);
            traffic.awaitCaughtUp();
            final long formations = members.formations();

            disk.setFrozen(true);
            try {
                final double limitS = new Deadlines(configuration(hosts, 3)).allowanceS();
                claimService(traffic, "frozen for " + FROZEN_S + " s", limitS, () -> {
                    // A reload makes the ring loop log, and a collection needs a safepoint.
                    claimReload(members, 1);
                    TimeUnit.SECONDS.sleep(FROZEN_S / 2);
                    report().claim(collectGarbage(daemon.process(2)), "node 2 collects its garbage");
                    TimeUnit.SECONDS.sleep(FROZEN_S / 2);
                });
            } finally {
                disk.setFrozen(false);
            }

            traffic.claimDelivered();
            report().claim(members.formations() == formations, "the ring has stayed");
            daemon.stop(2, END_LIMIT_S);
            report().claim(
                            Files.readString(disk.path().resolve("corosync.log"))
                                    .contains("Config reloaded"),
                            "the log file has the lines of that time");
        }
    }

    private static boolean collectGarbage(final NodeProcess process) throws InterruptedException {
        final String jcmd = System.getProperty("java.home") + "/bin/jcmd";
        return Commands.status(List.of("timeout", "10", jcmd, String.valueOf(process.pid()), "GC.run")) == 0;
    }

    private void restartAnother(final Namespaces hosts, final LoopDisk disk) throws Exception {
        try (Ring ring = ring(hosts, 4, configuration(hosts, 4).with("totemic", "silence: 900"))) {
            ring.configure(4, on(disk, configuration(hosts, 4).with("totemic", "silence: 900")));
            ring.withMembers();
            final Traffic traffic = new Traffic(ring, report());
            traffic.write(List.of(1, 3), 100, 100);
            traffic.awaitCaughtUp();

            disk.setFrozen(true);
            try {
                ring.process(1).ask("MEASURE", "MEASURING");
                ring.stop(2, END_LIMIT_S);
                ring.startMember(2);
                ring.awaitLog(
                        List.of(1, 2, 3),
                        "a quorate ring of the healthy nodes",
                        log -> log.installed()
                                .filter(installed -> installed.isQuorate()
                                        && installed.members().containsAll(List.of(1, 2, 3))));
                TimeUnit.SECONDS.sleep(FROZEN_S);
                traffic.claimDelivered(List.of(1, 3), List.of(1, 3));
                final Histogram latencies = Histograms.create();
                Histograms.add(
                        latencies,
                        ring.process(1).ask("END-MEASURE", "MEASURED").text(2));
                final double longestS = Histograms.micros(latencies, 100) / 1e6;
                report().claim(longestS <= 3, "no message waited for more than 3 s: %.3f", longestS);
            } finally {
                disk.setFrozen(false);
            }
            report().say(
                            "after the thaw, all are on ring %s",
                            ring.awaitMembers().ringId());
        }
    }

    private void startWhenFull(final Namespaces hosts, final LoopDisk disk) throws Exception {
        try (Ring ring = ring(hosts, 2, configuration(hosts, 2))) {
            ring.configure(2, on(disk, configuration(hosts, 2)));
            ring.nodes().forEach(ring::startNode);
            ring.awaitRing();
            claimStatus(ring, 2, 0, "");
            ring.stop(2, END_LIMIT_S);

            disk.setFull(true);
            ring.startNode(2);
            report().claim(ring.awaitRing().isQuorate(), "node 2 has joined with a full disk");

            ring.stop(2, END_LIMIT_S);
            final Path ringId = disk.path().resolve("state/ringid_2");
            Files.move(ringId, ringId.resolveSibling("elsewhere"));
            final List<String> start = new ArrayList<>(List.of("node"));
            start.addAll(ring.arguments(2));
            final Commands.Output refused = ring.tool(2, start.toArray(String[]::new));
            report().claim(
                            refused.status() == ExitStatus.STATE_DIRECTORY
                                    && refused.text().contains(ringId + " cannot be written")
                                    && refused.text().contains("Free some space"),
                            "without its file, it ends with status %d: %s",
                            refused.status(),
                            refused.text().substring(refused.text().lastIndexOf('\n') + 1));
        }
    }

    private void reloadWhenFull(final Namespaces hosts, final LoopDisk disk) throws Exception {
        try (Ring ring = ring(hosts, 3, configuration(hosts, 3))) {
            ring.configure(1, configuration(hosts, 3).toString());
            ring.configure(2, on(disk, configuration(hosts, 3)));
            ring.withMembers();
            claimStatus(ring, 2, 0, "");
            disk.setFull(true);
            ring.stop(3, END_LIMIT_S);
            ring.awaitMembers();

            ring.configure(
                    1, configuration(hosts, 2).with("quorum", "two_node: 1").toString());
            ring.configure(2, on(disk, configuration(hosts, 2).with("quorum", "two_node: 1")));
            claimReload(ring, 1);
            final String finding = new SickNode(NodeId.of(2), Symptom.ROSTER_NOT_STORED).sentence();
            for (final int node : ring.running()) {
                claimLogged(ring, node, finding);
                claimStatus(ring, node, 1, finding);
            }

            disk.setFull(false);
            claimLogged(ring, 1, "The cluster has agreed on nodes 1 2, 2 expected votes, two_node");
            ring.kill(2);
            report().claim(ring.awaitRing().isQuorate(), "node 1 is quorate alone");
        }
    }
}
