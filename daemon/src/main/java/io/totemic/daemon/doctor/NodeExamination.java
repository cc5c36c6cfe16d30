/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import io.totemic.aeron.AeronLinks;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.ConfigException;
import io.totemic.config.ConfigProblem;
import io.totemic.config.CorosyncConfParser;
import io.totemic.config.LinkConfig;
import io.totemic.config.LogTargets;
import io.totemic.config.NodeAddress;
import io.totemic.config.NodeConfig;
import io.totemic.config.ParsedConfig;
import io.totemic.config.ResourcesConfig;
import io.totemic.config.SubsystemLogging;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.StartFailure;
import io.totemic.daemon.state.StateInspection;
import io.totemic.management.ManagementSettings;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.Shown;
import io.totemic.storage.StateDirectory;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks of {@code totemic doctor} for the configuration and for what it names: key, ports and directories. */
record NodeExamination(Diagnosis diagnosis, Path file, HostProcesses processes) {
    /** Six flight recorders, and some room. */
    private static final long STATE_BYTES = 48L * 1024 * 1024;

    /** Settings without effect on which a cluster may depend, by a pattern of their keys, with the remedies. */
    private static final Map<String, String> MISSED = Map.of(
            ".*ring\\d_addr", "give all nodes an address on this link, and do not use multicast",
            "totem\\.interface\\.knet_transport", "let UDP through the firewall",
            "resources\\.(system|watchdog).*", "correct the value, if this host relies on the watchdog service",
            "nozzle.*", "move what uses this device to a real interface");

    /** Examines the node with this id; with null, the one that has an address of this host. */
    void examine(final Long nodeId) {
        final String text;
        try {
            text = ConfigEdition.textOf(file);
        } catch (final IOException | ConfigException unreadable) {
            diagnosis.obstacle(
                    "file",
                    file + (Files.exists(file) ? " cannot be read: " + unreadable : " does not exist"),
                    "copy it from another node, or name it with --config");
            return;
        }
        final ParsedConfig parsed = CorosyncConfParser.parse(file.toString(), text);
        for (final ConfigProblem problem : parsed.problems()) {
            diagnosis.obstacle(
                    "file", problem.toString(), "correct it on all hosts; key, ports and state are checked after that");
            diagnosis.quote(problem.correction());
        }
        parsed.notices()
                .forEach(notice -> MISSED.forEach((keys, remedy) -> {
                    if (notice.key().matches(keys) && notice.text().contains("has no effect")) {
                        diagnosis.warning("file", notice.toString(), remedy);
                    }
                }));
        parsed.notices().stream()
                .filter(notice ->
                        notice.key().equals("quorum.provider") && notice.text().startsWith("is not set"))
                .forEach(notice -> diagnosis.obstacle(
                        "file", notice.toString(), "add quorum { provider: corosync_votequorum } on all hosts"));
        parsed.config()
                .ifPresent(config -> examine(config, nodeId, FamilyExamination.of(diagnosis, WrittenKeys.of(text))));
        parsed.config().flatMap(config -> ResourcesConfig.of(text).device()).ifPresent(this::examineWatchdog);
    }

    /** Opening the device would arm it. */
    private void examineWatchdog(final String device) {
        if (!new File(device).exists()) {
            diagnosis.warning(
                    "watchdog",
                    device + " does not exist, so nothing resets this host if its daemon hangs",
                    "load the driver of the watchdog, or correct resources.watchdog_device");
        }
    }

    private void examine(final ClusterConfig config, final Long nodeId, final FamilyExamination families) {

        examineKey(config);
        try {
            final LocalNode local = LocalNode.of(file.toString(), config);
            final NodeId self = nodeId == null ? local.found() : local.named(nodeId);
            diagnosis.fine(
                    "file",
                    file + " has this host as node " + self + " of "
                            + config.nodeList().nodes().size());
            local.mixUps(self).forEach(mixUp -> diagnosis.obstacle("file", mixUp, "correct the nodelist on all hosts"));
            for (final LinkConfig link : config.links().all()) {
                examineAddresses(config, self, link, families);
            }
            examineState(config, self);
        } catch (final StartFailure unlisted) {
            diagnosis.obstacle("file", unlisted.getMessage(), "give exactly one node an address of this host");
        }
        Stream.concat(
                        Stream.of(config.logging().targets()),
                        config.logging().subsystems().stream().map(SubsystemLogging::targets))
                .map(LogTargets::logfile)
                .filter(LogTargets.Logfile::isOn)
                .map(log -> Path.of(log.path()))
                .distinct()
                .forEach(this::examineLog);
    }

    private void examineLog(final Path log) {
        if (Files.isDirectory(log)) {
            diagnosis.obstacle("log", log + " is a directory", "name a file in logging.logfile");
        } else if (isWritable("log", log, "logging.logfile")) {
            diagnosis.fine("log", log.toString());
        }
    }

    private void examineKey(final ClusterConfig config) {
        if (!config.protection().isOn()) {
            diagnosis.fine("key", "none is needed: frames are not encrypted");
            return;
        }
        try {
            config.protection().key().load();
            diagnosis.fine("key", config.protection().key().toString());
        } catch (final ConfigException refused) {
            diagnosis.obstacle(
                    "key", refused.getMessage(), "give all hosts the same key of corosync-keygen, with mode 0400");
        }
    }

    private void examineAddresses(
            final ClusterConfig config, final NodeId self, final LinkConfig link, final FamilyExamination families) {
        final List<NodeConfig> onLoopback = new ArrayList<>();
        final Map<String, List<InetAddress>> resolved = new LinkedHashMap<>();
        InetAddress own = null;
        for (final NodeConfig node : config.nodeList().nodes()) {
            try {
                final NodeAddress address = NodeAddress.of(node.addressOn(link.number()));
                final String host = address.host();
                // The interface in a link-local address need not exist on this host, unless it is this node's.
                resolved.put(host, List.of(InetAddress.getAllByName(host.replaceFirst("%.*", ""))));
                if (resolved.get(host).stream().allMatch(InetAddress::isLoopbackAddress)) {
                    onLoopback.add(node);
                }
                if (node.nodeId().equals(self)) {
                    own = AeronLinks.ownAddressOf(host.replaceFirst("%.*", ""));
                    final int port = address.portOr(link.port());
                    examinePort(
                            "udp",
                            port,
                            AeronLinks.refusalOf(host, port),
                            "correct the address, free the port, or set another mcastport on all hosts");
                }
            } catch (final UnknownHostException unknown) {
                diagnosis.obstacle(
                        "ports", node.addressOn(link.number()) + " cannot be resolved", "add it to /etc/hosts");
            }
        }
        if (own != null) {
            families.examine(link.number(), own, resolved);
        }
        if (onLoopback.size() < config.nodeList().nodes().size()) {
            onLoopback.forEach(node -> diagnosis.obstacle(
                    "ports",
                    node.addressOn(link.number()) + " is a loopback address here, which other hosts cannot reach",
                    "put the real address into /etc/hosts or the nodelist"));
        }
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
        if (Files.isRegularFile(directory)) {
            diagnosis.obstacle("state", directory + " is not a directory", "move it away, or change system.state_dir");
            return;
        }
        if (!isWritable("state", directory, "system.state_dir")) {
            return;
        }
        if (existingPartOf(directory).toFile().getUsableSpace() < STATE_BYTES) {
            diagnosis.obstacle("state", "the disk of " + directory + " is nearly full", "free 48 MiB there");
            return;
        }
        try {
            final List<StateInspection> inspections = Files.exists(directory)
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
            if (problems.isEmpty()) {
                diagnosis.fine("state", directory.toString());
            }
        } catch (final IOException | UncheckedIOException unreadable) {
            diagnosis.obstacle(
                    "state",
                    directory + " cannot be read: " + unreadable.getMessage(),
                    "run this as the user of the node");
        }
    }

    private boolean isWritable(final String topic, final Path path, final String key) {
        final Path existing = existingPartOf(path);
        try {
            TrustedPath.check(path);
            if (Files.isWritable(existing) && (Files.exists(path) || Files.isDirectory(existing))) {
                return true;
            }
            diagnosis.obstacle(topic, path + " cannot be written", "make " + existing + " writable, or change " + key);
        } catch (final IOException refused) {
            diagnosis.obstacle(topic, refused.getMessage(), "change " + key);
        }
        return false;
    }

    private static Path existingPartOf(final Path path) {
        return Files.exists(path) ? path : existingPartOf(path.toAbsolutePath().getParent());
    }
}
