/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import io.totemic.aeron.AeronLinks;
import io.totemic.config.ClusterConfig;
import io.totemic.config.LinkConfig;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import io.totemic.daemon.examination.Examination;
import io.totemic.daemon.examination.PathExamination;
import io.totemic.daemon.state.StateInspection;
import io.totemic.files.FileFailures;
import io.totemic.management.ManagementSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Tries what a start finds out only by doing it: whether its ports are free, and whether its stored state opens. */
record StartTrial(Diagnosis diagnosis, Path file, HostProcesses processes) {
    /** Six flight recorders, and some room. */
    private static final long STATE_BYTES = 48L * 1024 * 1024;

    void examine(final Examination.Node node) {
        final ClusterConfig config = node.edition().config();
        final NodeConfig own = config.nodeList().find(node.self()).orElseThrow();
        for (final LinkConfig link : config.links().all()) {
            final NodeAddress address = NodeAddress.of(own.addressOn(link.number()));
            final int port = address.portOr(link.port());
            examinePort(
                    "udp",
                    port,
                    AeronLinks.refusalOf(address.host(), port),
                    "correct the address, free the port, or set another mcastport on all hosts");
        }
        examineState(config, node.self());
    }

    void examineHttp(final ManagementSettings http) {
        Optional<String> refusal = Optional.empty();
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(http.host(), http.port()));
        } catch (final IOException refused) {
            refusal = Optional.of(
                    "cannot listen at " + http.host() + ", TCP port " + http.port() + ": " + refused.getMessage());
        }
        examinePort(
                "tcp",
                http.port(),
                refusal,
                "set COROSYNC_OPTIONS=\"-- --http HOST:PORT\" in /etc/default/corosync, and pass the same here");
        if (refusal.isPresent()) {
            new RingExamination(diagnosis).examine(http.host() + ":" + http.port());
        }
    }

    private void examinePort(
            final String protocol, final int port, final Optional<String> refusal, final String remedy) {
        if (refusal.isEmpty()) {
            diagnosis.fine("ports", port + "/" + protocol + " is free");
            return;
        }
        final List<String> holders = processes.holdersOf(protocol, port);
        // The engine may hold the same port at another address.
        if (holders.equals(List.of("corosync")) && !refusal.get().contains(AeronLinks.NO_INTERFACE)) {
            diagnosis.fine("ports", port + "/" + protocol + " is used by the cluster engine that runs now");
        } else {
            diagnosis.obstacle(
                    "ports",
                    refusal.get() + (holders.isEmpty() ? "" : "; used by " + String.join(", ", holders)),
                    remedy);
        }
    }

    private void examineState(final ClusterConfig config, final NodeId self) {
        // Before the package is installed, nothing sets the variable.
        final Path directory = StateDirectory.find(config, self).orElse(Path.of(StateDirectory.OF_PACKAGE));
        if (PathExamination.existingPartOf(directory.toAbsolutePath()).toFile().getUsableSpace() < STATE_BYTES) {
            diagnosis.warning("state", "the disk of " + directory + " is nearly full", "free 48 MiB there");
        }
        try {
            final List<StateInspection> inspections = Files.isDirectory(directory)
                    ? StateInspection.allIn(directory, new StateInspection.ConfigFile(file, config))
                    : List.of();
            inspections.forEach(each -> each.notes().forEach(note -> diagnosis.fine("state", note)));
            final List<String> problems = inspections.stream()
                    .flatMap(each -> each.problems().stream())
                    .toList();
            problems.forEach(problem -> diagnosis.obstacle(
                    "state",
                    problem,
                    "look at it with totemic state show " + Shown.word(directory)
                            + "; totemic state set-aside gives a fresh start"));
        } catch (final IOException | UncheckedIOException unreadable) {
            diagnosis.obstacle(
                    "state",
                    directory + " cannot be read: " + FileFailures.reasonOf(unreadable),
                    "run this as the user of the node");
        }
    }
}
