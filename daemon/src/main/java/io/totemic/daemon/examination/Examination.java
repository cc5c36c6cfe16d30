/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.aeron.AeronLinkSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.config.ConfigEdition;
import io.totemic.config.WrittenKeys;
import io.totemic.daemon.host.LocalNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.management.access.AccessSettings;
import io.totemic.management.access.UnusableFileException;
import io.totemic.protocol.NodeId;
import io.totemic.settings.LinkSettings;
import io.totemic.storage.NoStateDirectoryException;
import io.totemic.storage.StateDirectory;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Examines whether a node can run on this host. Changes nothing.
 *
 * <p>A start goes through the steps one by one, because it opens its log after the first, may wait for an address, and
 * must not wait for a name server. All others call {@link #inAdvance}.
 *
 * @param file the corosync.conf
 * @param access names certificates and tokens
 * @param isService whether the node runs as a service of its host
 */
public record Examination(Path file, AccessSettings access, boolean isService) {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /** For the connections of Pacemaker. */
    private static final long SHARED_BY_CLIENTS_MIB = 128;

    /**
     * What the first step has learnt.
     *
     * @param isForClients whether the node must serve Corosync's clients
     * @param memory absent if the JDK is refused
     */
    public record Host(ConfigEdition edition, boolean isForClients, Optional<MemoryExamination> memory) {}

    /** The node that would run. */
    public record Node(ConfigEdition edition, NodeId self) {}

    /**
     * All steps.
     *
     * @param nodeId null for the node that has an address of this host
     * @return empty if the file is refused, or has no such node
     */
    public Optional<Node> inAdvance(final Long nodeId, final Findings findings) {
        final Optional<ConfigEdition> edition = ofHost(findings).map(Host::edition);
        if (edition.isEmpty()) {
            return Optional.empty();
        }
        final ClusterConfig config = edition.get().config();
        final NodeId self;
        try {
            final LocalNode local = LocalNode.of(file.toString(), config);
            self = nodeId == null ? local.found() : local.named(nodeId);
        } catch (final StartFailure unlisted) {
            findings.refusal("file", unlisted, "give exactly one node an address of this host");
            return Optional.empty();
        }
        findings.fine(
                "file",
                file + " has this host as node " + self + " of "
                        + config.nodeList().nodes().size());
        if (StateDirectory.find(config, self).isPresent()) {
            ofStateDirectory(config, self, findings);
        } else {
            // No mistake of the file: before the package is installed, nothing sets the variable.
            findings.note(
                    "state",
                    file + ": system.state_dir is not set. The package uses " + StateDirectory.OF_PACKAGE
                            + "; without it, a start needs that key or STATE_DIRECTORY");
            if (isService) {
                new PathExamination(findings).examineStateDirectory(Path.of(StateDirectory.OF_PACKAGE));
            }
        }
        ofAddresses(edition.get(), self, findings);
        return Optional.of(new Node(edition.get(), self));
    }

    /** The first step: all that is the same for each node of the file. Empty if the file is refused. */
    public Optional<Host> ofHost(final Findings findings) {
        final Optional<ConfigEdition> edition = new FileExamination(findings).examine(file);
        examineAccess(findings);
        final boolean isJavaComplete = examineJava(findings);
        return edition.map(read -> {
            final ClusterConfig config = read.config();
            final ClientExamination clients = ClientExamination.of(WrittenKeys.of(read.text()));
            final boolean isForClients = isService && clients.isDutyOfService();
            final AeronLinkSettings link = LinkSettings.inAdvance(config);
            if (isForClients) {
                examineMounts(clients, findings);
            } else {
                examineBuffers(link, findings);
            }
            final Optional<MemoryExamination> memory = isJavaComplete
                    ? Optional.of(new MemoryExamination(HostMemory.ofThisProcess(), link.neededMebibytes(), isService))
                    : Optional.empty();
            memory.ifPresent(each -> each.examine(findings));
            new PathExamination(findings).examineLogs(config);
            return new Host(read, isForClients, memory);
        });
    }

    /** The second step. */
    public void ofStateDirectory(final ClusterConfig config, final NodeId self, final Findings findings) {
        try {
            new PathExamination(findings).examineStateDirectory(StateDirectory.of(config, self));
        } catch (final NoStateDirectoryException | UncheckedIOException refused) {
            findings.refusal(
                    "state",
                    new StartFailure(ExitStatus.STATE_DIRECTORY, refused.getMessage()),
                    "set system.state_dir");
        }
        final String configured = config.system().stateDir();
        Optional.ofNullable(System.getenv("STATE_DIRECTORY"))
                .filter(given -> !configured.isEmpty()
                        && !List.of("", configured, StateDirectory.OF_PACKAGE).contains(given))
                .ifPresent(given -> findings.warning(
                        "state",
                        "STATE_DIRECTORY=" + given + " has no effect, because system.state_dir is " + configured,
                        "remove one of them"));
    }

    /** The third step, which refuses nothing. */
    public void ofAddresses(final ConfigEdition edition, final NodeId self, final Findings findings) {
        new AddressExamination(findings).examine(file, edition, self);
    }

    private void examineAccess(final Findings findings) {
        try {
            access.check();
        } catch (final UnusableFileException refused) {
            findings.refusal(
                    "access",
                    new StartFailure(ExitStatus.CONFIGURATION, refused.getMessage()),
                    "correct the file, or the option that names it");
        }
    }

    private static boolean examineJava(final Findings findings) {
        final List<String> lacking = Stream.of(
                        "java.management", "java.naming", "java.xml", "jdk.management", "jdk.unsupported")
                .filter(name -> ModuleLayer.boot().findModule(name).isEmpty())
                .toList();
        final String java = "Java " + Runtime.version() + " in " + System.getProperty("java.home");
        if (lacking.isEmpty()) {
            findings.fine("java", java);
        } else {
            findings.refusal(
                    "java",
                    new StartFailure(ExitStatus.CONFIGURATION, java + " lacks the modules " + lacking),
                    "install a complete headless JRE");
        }
        return lacking.isEmpty();
    }

    private static void examineMounts(final ClientExamination clients, final Findings findings) {
        final Optional<String> hindrance = clients.hindrance();
        final long freeMib = freeMibIn(SHARED_MEMORY);
        if (hindrance.isPresent()) {
            findings.refusal(
                    "mounts",
                    ClientExamination.failure(hindrance.get()),
                    "use Linux with glibc, a writable /dev/shm with room, and Totemic in a folder that is not noexec");
        } else if (freeMib < SHARED_BY_CLIENTS_MIB) {
            findings.warning(
                    "mounts",
                    "/dev/shm has " + freeMib + " MiB free, which Pacemaker's connections may use up",
                    "mount -o remount,size=512M /dev/shm, and the same in /etc/fstab");
        } else {
            findings.fine("mounts", "native code can be loaded, and /dev/shm has " + freeMib + " MiB free");
        }
        if (TrustedPath.isRoot() && !Files.isWritable(Path.of("/run"))) {
            findings.obstacle("mounts", "/run is not writable", "mount a tmpfs there");
        }
    }

    private static void examineBuffers(final AeronLinkSettings link, final Findings findings) {
        final Path place = link.driverDirectory().orElse(SHARED_MEMORY);
        if (Files.isDirectory(place) && freeMibIn(place) < link.neededMebibytes()) {
            findings.warning(
                    "mounts",
                    place + " has " + freeMibIn(place) + " MiB free, but the network buffers need "
                            + link.neededMebibytes() + " MiB",
                    "make it larger, unless a node that runs now has that space");
        }
    }

    private static long freeMibIn(final Path folder) {
        return folder.toFile().getUsableSpace() >> 20;
    }
}
