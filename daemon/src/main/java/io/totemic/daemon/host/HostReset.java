/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import io.totemic.config.WrittenKeys;
import io.totemic.files.PrivateFiles;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateLock;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * Gives the packaged node a fresh start when its host was reset by tools that know only Corosync's files. The node
 * keeps a mark in Corosync's state directory, and a copy of it in its own.
 *
 * <p>Source: {@code docs/decisions/0066-reset-of-a-host.md}.
 *
 * @param corosync Corosync's state directory
 * @param own the state directory of the node
 */
public record HostReset(Path corosync, NodeFolder own) {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final Path OF_COROSYNC = Path.of("/var/lib/corosync");

    /** For the service {@code corosync}, before its node opens the state. Nothing here keeps it from starting. */
    public static void follow(final Path configFile, final Path stateDirectory, final NodeId self) {
        try {
            new HostReset(OF_COROSYNC, new NodeFolder(stateDirectory, self)).follow(uuidIn(configFile));
        } catch (final IOException | UncheckedIOException failure) {
            MAIN.warn(
                    "A reset of this host may go unnoticed, and then needs totemic state set-aside: {}",
                    failure.toString());
        }
    }

    /** Why the service will set the roster in this folder aside when it starts with this file; empty if it will not. */
    public static Optional<String> foresee(final Path configFile, final NodeFolder folder) throws IOException {
        return folder.stateFiles().isEmpty()
                ? new HostReset(OF_COROSYNC, folder).sign(uuidIn(configFile))
                : Optional.empty();
    }

    private static String uuidIn(final Path configFile) throws IOException {
        final WrittenKeys.Value uuid = WrittenKeys.read(configFile).get("totem.cluster_uuid");
        return uuid == null ? "" : uuid.text();
    }

    /**
     * Sets roster and identity aside if the host was reset. The copy is written last, so this may be interrupted.
     *
     * @param uuid what pcs has drawn for the cluster; empty if the file has none
     */
    public void follow(final String uuid) throws IOException {
        PrivateFiles.createOpenDirectories(corosync);
        PrivateFiles.createDirectories(own.directory());
        final Optional<StateLock> lock = StateLock.tryAcquire(own.directory(), own.node());
        if (lock.isEmpty()) {
            return;
        }
        try {
            final StateFiles ours = StateFiles.in(own.directory());
            final Optional<String> sign = sign(uuid);
            if (sign.isPresent()) {
                // If the mark cannot be written, each start would look like a reset.
                if (!Files.isWritable(corosync)) {
                    throw new IOException(corosync + " is not writable");
                }
                setAside(ours, sign.get());
            }
            final byte[] now = ("format 1\ncluster_uuid " + uuid + "\nringid " + ringOfCorosync() + "\n")
                    .getBytes(StandardCharsets.UTF_8);
            StateFiles.in(corosync).write(markName(), now);
            ours.write(copyName(), now);
        } finally {
            lock.get().close();
        }
    }

    /** What shows that the host was reset since the last start; empty if nothing does. Changes nothing. */
    Optional<String> sign(final String uuid) throws IOException {
        final Optional<byte[]> copy = StateFiles.in(own.directory()).read(copyName());
        if (copy.isEmpty()) {
            return Optional.empty();
        }
        final Optional<byte[]> mark = StateFiles.in(corosync).read(markName());
        if (mark.isEmpty()) {
            return Optional.of(corosync + " was emptied");
        }
        if (!Arrays.equals(copy.get(), mark.get())) {
            // Two files that differ are damaged, and prove nothing.
            return Optional.empty();
        }
        final List<String> before =
                new String(copy.get(), StandardCharsets.UTF_8).lines().toList();
        if (!uuid.isEmpty() && !before.contains("cluster_uuid " + uuid)) {
            return Optional.of("totem.cluster_uuid is new");
        }
        final String ring = ringOfCorosync();
        return ring.isEmpty() || before.contains("ringid " + ring)
                ? Optional.empty()
                : Optional.of("Corosync has run here meanwhile");
    }

    private String ringOfCorosync() throws IOException {
        // In one directory, the ring sequence is that of this node.
        return Files.isSameFile(corosync, own.directory())
                ? ""
                : StateFiles.in(corosync)
                        .read("ringid_" + own.node())
                        .map(HexFormat.of()::formatHex)
                        .orElse("");
    }

    private String markName() {
        return "totemic_" + own.node();
    }

    private String copyName() {
        return "host_" + own.node();
    }

    private void setAside(final StateFiles files, final String sign) throws IOException {
        if (!own.stateFiles().isEmpty()) {
            MAIN.warn(
                    "This host seems to have been reset ({}), but the node keeps its cluster: it has durable state. {}",
                    sign,
                    StoredState.remedy(own.directory().toString(), own.node()));
            return;
        }
        final String ending = ".reset-" + System.currentTimeMillis();
        StoredState.setRosterAside(files, own.node(), ending);
        MAIN.warn(
                "This host was reset ({}): roster and cluster identity in {} are set aside with the ending {}",
                sign,
                own.directory(),
                ending);
    }
}
