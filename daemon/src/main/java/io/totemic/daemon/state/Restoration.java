/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileRingIdStore;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.engine.Backup;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.storage.FileDisk;
import io.totemic.storage.MigratedFiles;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.RecordFile;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.StateDirectory;
import io.totemic.storage.StateLock;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Writes a backup into the directory of a new node, as adopted state: all of it, or nothing. */
final class Restoration {

    /** More than a state machine executes. */
    private static final long REVISIONS_PER_MS = 1L << 14;

    /** Allows for clocks that differ. */
    private static final long MARGIN_MS = TimeUnit.DAYS.toMillis(1);

    private Restoration() {}

    /** Reads the file once. Without an id, the state is for whichever node starts on the directory. */
    static Backup restore(final InputStream file, final Path directory, final Optional<NodeId> id) throws IOException {
        final List<NodeFolder> present = NodeFolder.allIn(directory);
        if (id.isEmpty() && present.size() > 1) {
            throw new IOException(directory + " has files of several nodes: choose one with --node-id");
        }
        final Optional<NodeId> known =
                id.or(() -> present.stream().map(NodeFolder::node).findFirst());
        final NodeFolder folder = new NodeFolder(directory, known.orElse(NodeId.of(1)));
        requireOwnDirectory(directory);
        if (folder.isInUse()) {
            throw running(folder);
        }
        requireNew(folder);
        try (Scratch scratch = new Scratch()) {
            scratch.createDirectories(directory);
            final Path staging = scratch.add(() -> Files.createTempDirectory(directory, "restoring-"));
            if (id.isEmpty()) {
                Files.createFile(staging.resolve(folder.offer().getFileName()));
            }
            final Backup backup = Backup.read(
                    new WatchedStream(file, (bytes, offset, length) -> scratch.check()),
                    (takenAtMs, label, snapshot) -> write(staging, takenAtMs, label, snapshot));
            // A node without a file for its ring sequence begins at the time of day.
            if (known.isEmpty() && ringSequenceAfter(backup) > StateDirectory.timeOfDayMs()) {
                throw new IOException(
                        "the rings of the old cluster were numbered ahead of the time of day: give --node-id");
            }
            scratch.commit(() -> install(staging, folder, known.isPresent() ? ringSequenceAfter(backup) : 0));
            return backup;
        }
    }

    static IOException running(final NodeFolder folder) {
        return new IOException("node " + folder.node() + " is running on " + folder.directory() + ": stop it first");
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

    private static void write(
            final Path staging, final long takenAtMs, final StateLabel taken, final ByteSource snapshot)
            throws IOException {
        // Skip the revisions that the old cluster may have used since the backup.
        final long skipped = (ageMs(takenAtMs) + MARGIN_MS) * REVISIONS_PER_MS;
        final StateLabel label = Backup.labelOf(taken.group(), taken.version().restored(takenAtMs, skipped));
        final RecordFile file = new RecordFile(new FileDisk(staging, Runnable::run), RecordFiles.nameOf(label.group()));
        try {
            file.replace(label.encode(), List.of(snapshot));
        } finally {
            file.close();
        }
    }

    private static long ageMs(final long takenAtMs) {
        return Math.max(0, System.currentTimeMillis() - takenAtMs);
    }

    /**
     * A ring sequence above all that the old cluster has used, before or after the backup. Lives are such sequences, so
     * this keeps revisions and the tokens of locks growing. Sequences begin at the time of day, and grow more slowly.
     */
    private static long ringSequenceAfter(final Backup backup) {
        final long epoch = backup.states().stream()
                .mapToLong(state -> state.label().version().epoch())
                .max()
                .orElse(0);
        return Math.max(epoch + ageMs(backup.takenAtMs()), StateDirectory.timeOfDayMs());
    }

    /** Raises the ring sequence unless {@code ringSeq} is 0, and puts the states in their place. */
    private static Path install(final Path staging, final NodeFolder folder, final long ringSeq) throws IOException {
        final StateLock lock =
                StateLock.tryAcquire(folder.directory(), folder.node()).orElseThrow(() -> running(folder));
        try (lock) {
            requireNew(folder);
            raiseRingSequence(folder, ringSeq);
            Files.move(staging, folder.replicas(), StandardCopyOption.ATOMIC_MOVE);
            new FileDisk(folder.replicas(), Runnable::run).syncDirectory();
            return folder.replicas();
        }
    }

    /** The next ring of this node gets a greater sequence. The caller has the lock of the folder. */
    static void raiseRingSequence(final NodeFolder folder, final long ringSeq) throws IOException {
        final CheckedFile file = FileRingIdStore.fileOf(MigratedFiles.in(folder.directory()), folder.node());
        // Without this file, the node takes the time of its start, which is later than now.
        if (file.read().map(ByteBuffer::getLong).orElseGet(StateDirectory::timeOfDayMs) < ringSeq) {
            file.write(content -> content.putLong(ringSeq));
        }
    }
}
