/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.files.PrivateFiles;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.quorum.RosterFile;
import io.totemic.storage.DirectoryMigration;
import io.totemic.storage.FileDisk;
import io.totemic.storage.MigratedFiles;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateDirectory;
import io.totemic.storage.StateLock;
import io.totemic.storage.StoredState;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Changes the files of a node that does not run. Deletes nothing, and can be repeated if it was interrupted. */
final class StateRepair implements AutoCloseable {
    private final NodeFolder folder;
    private final StateLock lock;
    private final RosterFile roster;
    private final PrintWriter out;
    private Path aside;

    /** Takes the node's lock; the exception says why not. */
    StateRepair(final NodeFolder folder, final PrintWriter out) throws IOException {
        this.folder = folder;
        this.out = out;
        roster = new RosterFile(MigratedFiles.in(folder.directory()), folder.node());
        for (final Path file : List.of(folder.replicas(), folder.directory().resolve(roster.name()))) {
            // The node could not read the files of another user.
            if (Files.exists(file) && !Files.getOwner(file).equals(Files.getOwner(Path.of("/proc/self")))) {
                throw new IOException(file + " belongs to " + Files.getOwner(file) + ": run this as that user");
            }
        }
        lock = StateLock.tryAcquire(folder.directory(), folder.node()).orElseThrow(() -> Restoration.running(folder));
    }

    /** The node forgets its cluster, and its durable states belong to the next one that it is part of. */
    void adopt() throws IOException {
        final List<DurableStateFile> files = folder.stateFiles().stream()
                .map(path -> DurableStateFile.read(path, folder.node(), false))
                .toList();
        for (final DurableStateFile file : files) {
            if (!file.problem().isEmpty()) {
                throw new IOException(file.path() + " " + file.problem() + ". Adopt the state on another node");
            }
        }
        DirectoryMigration.run(
                StateFiles.in(folder.directory()), new FileDisk(folder.replicas(), Runnable::run), folder.node());
        for (final DurableStateFile file : files) {
            file.adopt();
            out.println("Adopted " + file.label().orElseThrow().group());
        }
        // The nodes that are lost may have had later rings, and sequences that Corosync began do not follow the clock.
        Restoration.raiseRingSequence(folder, StateDirectory.timeOfDayMs());
        Files.write(folder.offer(), new byte[0]);
        moveRoster();
    }

    /** The node starts like a new one. It keeps its ring sequence, its key state and its flight records. */
    void setAside() throws IOException {
        move(folder.replicas());
        moveRoster();
    }

    /** Sets aside the durable states that do not name the cluster of the node's roster. */
    void setForeignAside() throws IOException {
        final ClusterId own = roster.read().identity().cluster();
        if (!own.isKnown()) {
            throw new IOException("node " + folder.node() + " does not know its cluster: leave out --foreign");
        }
        for (final Path path : folder.stateFiles()) {
            if (!DurableStateFile.read(path, folder.node(), false).cluster().equals(own)) {
                DurableStateFile.makeWhole(path);
                move(path);
            }
        }
    }

    boolean hasMovedAny() {
        return aside != null;
    }

    private void moveRoster() throws IOException {
        for (final String name : StoredState.rosterFiles(roster.files(), folder.node())) {
            move(folder.directory().resolve(name));
        }
    }

    private void move(final Path path) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        if (aside == null) {
            aside = IntStream.iterate(1, number -> number + 1)
                    .mapToObj(number -> folder.directory().resolve("set-aside-" + number))
                    .filter(Files::notExists)
                    .findFirst()
                    .orElseThrow();
        }
        final Path name = folder.directory().relativize(path);
        PrivateFiles.createOpenDirectories(aside.resolve(name).getParent());
        roster.files().rename(name.toString(), aside.resolve(name).toString());
        out.println("Moved " + name + " to " + aside);
    }

    @Override
    public void close() {
        lock.close();
    }
}
