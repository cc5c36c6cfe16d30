/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFileException;
import io.totemic.membership.StateFiles;
import io.totemic.migration.FileBytes;
import io.totemic.migration.Migration;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterFile;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Stores what {@link Migration} makes of the files of one node. Each file is replaced in one step by one with the same
 * meaning, so this may be interrupted anywhere, and repeated. Blocks; the caller has the node's lock.
 */
@InternalApi
public final class DirectoryMigration {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private DirectoryMigration() {}

    /**
     * Writes nothing if all files have the present format.
     *
     * @throws IOException if the files of the replicas cannot be listed
     * @throws StateFileException if a file cannot be written
     */
    public static void run(final StateFiles files, final Disk replicas, final NodeId node) throws IOException {
        final MigratedFiles migrated = new MigratedFiles(files);
        for (final CheckedFile file : StoredState.checkedFiles(migrated, node)) {
            replaceSmall(migrated, file.name(), file::condition);
        }
        final RosterFile roster = new RosterFile(migrated, node);
        replaceSmall(migrated, roster.name(), () -> roster.read().condition());
        final LivesFile lives = new LivesFile(migrated, node);
        replaceSmall(migrated, lives.name(), () -> lives.read().condition());
        for (final String name : RecordFiles.namesOn(replicas)) {
            replaceState(replicas, name, node);
        }
    }

    /** Only the reader of a file knows whether its content makes sense. If not, it gets no checksum. */
    private static void replaceSmall(
            final MigratedFiles files, final String name, final Supplier<FileCondition> condition) {
        if (files.isOld(name) && condition.get() == FileCondition.INTACT) {
            try {
                files.write(name, files.read(name).orElseThrow());
            } catch (final IOException e) {
                throw new StateFileException(files.pathOf(name), e);
            }
            onReplaced(files.pathOf(name));
        }
    }

    private static void replaceState(final Disk disk, final String name, final NodeId node) {
        final String next = name + RecordFile.NEXT_ENDING;
        try {
            if (copy(disk, name, next, node)) {
                disk.rename(next, name);
                disk.syncDirectory();
                onReplaced(disk.pathOf(name));
            }
        } catch (final Unreadable e) {
            // Like any file that the disk does not give back, it costs only its own replica.
            MAIN.warn("{} cannot be read, and is left as it is: {}", disk.pathOf(name), e.getMessage());
        } catch (final IOException e) {
            throw new StateFileException(disk.pathOf(name), e);
        }
    }

    /** Returns whether the file is old, and its successor is on the disk. */
    private static boolean copy(final Disk disk, final String name, final String next, final NodeId node)
            throws IOException {
        if (!disk.exists(name)) {
            return false;
        }
        try (Disk.File old = reading(() -> disk.open(name))) {
            final Optional<FileBytes> migrated = reading(() -> Migration.ofStateFile(node, old));
            if (migrated.isPresent()) {
                try (Disk.File file = disk.open(next)) {
                    fill(file, migrated.get());
                }
            }
            return migrated.isPresent();
        }
    }

    private static void fill(final Disk.File file, final FileBytes content) throws IOException {
        file.truncate(0);
        try {
            for (long done = 0; done < content.sizeBytes(); done += RecordFormat.PIECE_BYTES) {
                final long offset = done;
                final int length = (int) Math.min(RecordFormat.PIECE_BYTES, content.sizeBytes() - offset);
                file.write(offset, reading(() -> content.read(offset, length)));
            }
            file.sync();
        } catch (final IOException e) {
            // If the volume is full, the node's other files need the space.
            file.truncate(0);
            throw e;
        }
    }

    private static void onReplaced(final String path) {
        MAIN.info("{} had the format of an earlier release, and now has the present one", path);
    }

    private interface Read<T> {
        T run() throws IOException;
    }

    /** A failure to read the old file, as opposed to one to write the new. */
    private static final class Unreadable extends IOException {
        private static final long serialVersionUID = 1L;

        private Unreadable(final IOException cause) {
            super(cause);
        }
    }

    private static <T> T reading(final Read<T> read) throws Unreadable {
        try {
            return read.run();
        } catch (final IOException e) {
            throw new Unreadable(e);
        }
    }
}
