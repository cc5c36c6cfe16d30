/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileRingIdStore;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Backup;
import io.totemic.replicated.core.StateLabel;
import io.totemic.replicated.core.Version;
import io.totemic.storage.FileDisk;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.StateDirectory;
import io.totemic.storage.StateLock;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/** Writes a backup into the directory of a new node, as adopted state: all of it, or nothing. */
final class Restoration {

    /** More than a state machine executes. */
    private static final long REVISIONS_PER_MS = 1L << 14;

    /** Allows for clocks that differ. */
    private static final long MARGIN_MS = TimeUnit.DAYS.toMillis(1);

    private Restoration() {}

    /** Without an id, the state is for whichever node starts on the directory. */
    static void restore(final Backup backup, final Path directory, final Optional<NodeId> id) throws IOException {
        final List<NodeFolder> present = NodeFolder.allIn(directory);
        if (id.isEmpty() && present.size() > 1) {
            throw new IOException(directory + " has files of several nodes: choose one with --node-id");
        }
        final Optional<NodeId> known =
                id.or(() -> present.stream().map(NodeFolder::node).findFirst());
        final long epoch = backup.states().stream()
                .mapToLong(state -> state.label().version().epoch())
                .max()
                .orElse(0);
        if (known.isEmpty() && epoch > StateDirectory.timeOfDayMs()) {
            throw new IOException("the backup is ahead of this host's clock: set the clock, or give --node-id");
        }
        requireOwnDirectory(directory);
        Files.createDirectories(directory);
        final NodeFolder folder = new NodeFolder(directory, known.orElse(NodeId.of(1)));
        final StateLock lock = StateLock.tryAcquire(directory, folder.node())
                .orElseThrow(() ->
                        new IOException("node " + folder.node() + " is running on " + directory + ": stop it first"));
        try (lock) {
            requireNew(folder);
            if (known.isPresent()) {
                raiseRingSequence(folder, epoch);
            }
            write(backup, folder, id.isEmpty());
        }
    }

    private static void requireOwnDirectory(final Path directory) throws IOException {
        for (final Path below : NodeFolder.list(directory)) {
            if (below.getFileName().toString().matches("\\d+")
                    && !NodeFolder.allIn(below).isEmpty()) {
                throw new IOException(directory + " has a folder for each node: name one, such as " + below);
            }
        }
        // The node could not read the files of root.
        if (Files.exists(directory)
                && Files.getOwner(Path.of("/proc/self")).getName().equals("root")
                && !Files.getOwner(directory).getName().equals("root")) {
            throw new IOException(directory + " belongs to " + Files.getOwner(directory) + ": run this as that user");
        }
    }

    private static void requireNew(final NodeFolder folder) throws IOException {
        final Path directory = folder.directory();
        if (!NodeFolder.list(folder.replicas()).isEmpty()
                || StoredState.rosterFiles(StateFiles.in(directory), folder.node()).stream()
                        .map(directory::resolve)
                        .anyMatch(Files::exists)) {
            throw new IOException(directory
                    + " already has a cluster or state. To replace that, stop all nodes, and run"
                    + " totemic state set-aside on each");
        }
    }

    /** A replica does not serve a state from a later ring than its own. */
    private static void raiseRingSequence(final NodeFolder folder, final long epoch) throws IOException {
        final CheckedFile file = FileRingIdStore.fileOf(StateFiles.in(folder.directory()), folder.node());
        if (file.read().map(ByteBuffer::getLong).orElseGet(StateDirectory::timeOfDayMs) < epoch) {
            file.write(content -> content.putLong(epoch));
        }
    }

    private static void write(final Backup backup, final NodeFolder folder, final boolean isForAnyNode)
            throws IOException {
        // The old cluster went on after the backup. Its revisions may be in use as fencing tokens, and must not repeat.
        final long skipped =
                (Math.max(0, System.currentTimeMillis() - backup.takenAtMs()) + MARGIN_MS) * REVISIONS_PER_MS;
        final Path staging = Files.createTempDirectory(folder.directory(), "restoring-");
        try {
            if (isForAnyNode) {
                Files.createFile(staging.resolve(folder.offer().getFileName()));
            }
            for (final Backup.State state : backup.states()) {
                final Version taken = state.label().version();
                final StateLabel label = Backup.labelOf(
                        state.label().group(),
                        new Version(taken.life(), taken.epoch(), taken.index() + skipped, taken.lineage()));
                final RecordFile file =
                        new RecordFile(new FileDisk(staging, Runnable::run), RecordFiles.nameOf(label.group()));
                try {
                    file.replace(label.format(), List.of(label.encode(), state.snapshot()));
                } finally {
                    file.close();
                }
            }
            Files.move(staging, folder.replicas(), StandardCopyOption.ATOMIC_MOVE);
            new FileDisk(folder.replicas(), Runnable::run).syncDirectory();
        } finally {
            IoUtil.delete(staging.toFile(), true);
        }
    }
}
