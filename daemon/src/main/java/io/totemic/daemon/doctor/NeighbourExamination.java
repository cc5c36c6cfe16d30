/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The checks of {@code totemic doctor} for the programs around the node, which a switch from Corosync concerns.
 *
 * @param root the root of the host's files
 */
record NeighbourExamination(Diagnosis diagnosis, Path root) {
    private static final Pattern VERSION = Pattern.compile("Pacemaker (\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    /** The first release that keeps ring sequences in 64 bits. */
    private static final int[] OLDEST_PACEMAKER = {2, 0, 4};

    /** Programs that do not bear a pause of the cluster engine, or this engine. */
    void examineNeighbours() throws InterruptedException {
        final HostProcesses processes = new HostProcesses(root);
        if (processes.isRunning("sbd")) {
            diagnosis.obstacle(
                    "sbd",
                    "sbd runs, and resets this host if Pacemaker ends while resources are active",
                    "switch with the resources stopped, not in maintenance mode");
        } else {
            diagnosis.fine("sbd", "does not run");
        }
        if (processes.isRunning("dlm_controld")
                || !HostProcesses.entries(root.resolve("sys/kernel/dlm")).isEmpty()) {
            diagnosis.obstacle(
                    "dlm",
                    "dlm is in use, and its lockspaces do not survive a stop of the cluster engine",
                    "stop the resources of GFS2, lvmlockd and dlm before the switch, and start them after it");
        } else {
            diagnosis.fine("dlm", "is not in use");
        }
        if (processes.isRunning("pve-ha-lrm")) {
            diagnosis.obstacle(
                    "proxmox",
                    "the watchdog of Proxmox's HA resets a host that has no quorum for a minute",
                    "systemctl stop pve-ha-lrm on all hosts, then pve-ha-crm; start them after the switch");
        }
        if (processes.isRunning("corosync-notify")) {
            diagnosis.warning(
                    "notifyd",
                    "Totemic's corosync-notifyd refuses the options for D-Bus (-d) and SNMP (-s, -m, -c)",
                    "replace them by --exec COMMAND in its OPTIONS after the switch");
        }
        examinePacemaker();
    }

    /** Options of the service that make it differ from what was examined. */
    void examineServiceOptions() {
        for (final Path file : List.of(root.resolve("etc/default/corosync"), root.resolve("etc/sysconfig/corosync"))) {
            HostProcesses.lines(file).stream()
                    .filter(line ->
                            line.matches("\\s*((COROSYNC_)?OPTIONS|COROSYNC_MAIN_CONFIG_FILE|JAVA_HOME|STATE_DIRECTORY"
                                    + "|TOTEMIC_JAVA_OPTS)"
                                    + "=[\"']?[^\"'].*"))
                    .forEach(line -> diagnosis.warning(
                            "service",
                            file + " has " + line.strip(),
                            "run the doctor with the same file, address and variables; see also corosync(8)"));
        }
    }

    private void examinePacemaker() throws InterruptedException {
        final Optional<HostProgram> program = HostProgram.find(root, "pacemakerd");
        if (program.isEmpty()) {
            diagnosis.fine("pacemaker", "is not installed");
            return;
        }
        final Matcher version = VERSION.matcher(
                new String(program.get().answerTo("--version").orElse(new byte[0]), StandardCharsets.UTF_8));
        if (!version.find()) {
            diagnosis.warning(
                    "pacemaker",
                    program.get().path() + " does not tell its version",
                    "make sure that it is 2.0.4 or newer");
        } else if (Arrays.compare(
                        IntStream.of(1, 2, 3)
                                .map(part -> Integer.parseInt(version.group(part)))
                                .toArray(),
                        OLDEST_PACEMAKER)
                < 0) {
            diagnosis.obstacle(
                    "pacemaker",
                    version.group() + " keeps ring sequences in 32 bits, and would exit again and again",
                    "upgrade Pacemaker to 2.0.4 or newer first");
        } else {
            diagnosis.fine("pacemaker", version.group());
        }
    }
}
