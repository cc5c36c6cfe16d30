/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.files.FolderSyncException;
import io.totemic.files.PrivateFiles;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.FileRingIdStore;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.memory.StateBudget;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.quorum.RosterFile;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** The directory for the persistent state of a node, which one process at a time has open for that node. */
@InternalApi
public final class StateDirectory implements AutoCloseable {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    /** Where the packages have a daemon store its state. */
    public static final String OF_PACKAGE = "/var/lib/totemic";

    /** Begins the name of a folder whose state is not meant to last, such as that of a test. */
    public static final String TEMPORARY = "totemic-temporary-";

    /** 1 January 2026. The ring ids of a new cluster start from the time that has elapsed since then. */
    private static final long FIRST_DAY_MS = 1_767_225_600_000L;

    private static final Set<String> FLEETING_FILE_SYSTEMS = Set.of("tmpfs", "ramfs", "overlay");

    /** The previous process may be about to end. */
    private static final int LOCK_ATTEMPTS = 40;

    private static final long LOCK_PAUSE_NS = 50_000_000L;

    private final NodeFolder own;
    private final StateLock lock;
    private final List<Path> strays = new ArrayList<>();
    private final DiskReserve reserve;
    private final FilesWithOneOpen stateFiles;
    private final StoredState stored;
    private volatile boolean isClosed;
    private volatile RecordFiles mounted;

    private StateDirectory(
            final NodeFolder own, final StateLock lock, final ClusterConfig config, final Executor blocking)
            throws IOException {
        this.own = own;
        this.lock = lock;
        FormerDefault.HERE.refuseToLeaveBehind(own, config.totem().clusterName());
        refuseToSplitOff(config);
        warnIfFleeting();
        // The names of its files are those of the maps.
        PrivateFiles.closeToOthers(own.replicas());
        for (final NodeFolder other : neighbours(config)) {
            if (Files.exists(other.offer())) {
                take(other);
            }
            strays.addAll(other.stateFiles());
        }
        Files.deleteIfExists(own.offer());
        reserve = new DiskReserve(
                new FileDisk(own.directory(), blocking),
                own.reserve().getFileName().toString());
        final StateFiles plain = new CoveredFiles(StateFiles.in(own.directory()), reserve);
        // A node that cannot store its ring id is excluded.
        stateFiles = new FilesWithOneOpen(
                plain, FileRingIdStore.fileOf(plain, own.node()).name());
        stored = StoredState.open(
                stateFiles,
                config,
                own.node(),
                new CoveredDisk(new FileDisk(own.replicas(), blocking), reserve),
                WriteExecutors.of(blocking, () -> isClosed),
                StateDirectory::timeOfDayMs);
        new FileRingIdStore(stateFiles, own.node(), blocking, StateDirectory::timeOfDayMs).requireWritable();
    }

    /** The ring sequence at which a new node would start now. */
    public static long timeOfDayMs() {
        return System.currentTimeMillis() - FIRST_DAY_MS;
    }

    /**
     * Locks and opens the files of this node. Blocks.
     *
     * @throws UncheckedIOException if they cannot be used, with the reason
     */
    public static StateDirectory open(final ClusterConfig config, final NodeId self, final Executor blocking) {
        final NodeFolder own = new NodeFolder(of(config, self).toAbsolutePath(), self);
        try {
            PrivateFiles.createDirectories(own.directory());
        } catch (final IOException e) {
            final String remedy = e instanceof FolderSyncException ? ". " + FolderSyncException.REMEDY : "";
            throw new UncheckedIOException(
                    "state directory " + own.directory() + " cannot be created: " + e.getMessage() + remedy, e);
        }
        try {
            final StateLock lock = lock(own);
            try {
                return new StateDirectory(own, lock, config, blocking);
            } catch (final IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "state directory " + own.directory() + " cannot be used: "
                            + (e instanceof FileSystemException ? e : e.getMessage()),
                    e);
        }
    }

    private static StateLock lock(final NodeFolder own) throws IOException {
        for (int attempt = 0; attempt < LOCK_ATTEMPTS; attempt++) {
            final Optional<StateLock> lock = StateLock.tryAcquire(own.directory(), own.node());
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_PAUSE_NS);
        }
        throw new IOException("another node " + own.node() + " is running on it. Give each its own system.state_dir");
    }

    /**
     * A tool that numbers nodes by their position, and knows only this host, writes such a nodelist. Under its former
     * id, the roster would deny this node quorum.
     */
    private void refuseToSplitOff(final ClusterConfig config) throws IOException {
        final StateFiles files = MigratedFiles.in(own.directory());
        if (config.nodeList().nodes().size() > 1
                || new RosterFile(files, own.node()).read().record().isPresent()) {
            return;
        }
        for (final NodeFolder other : NodeFolder.allIn(own.directory())) {
            final RosterFile.Found found = new RosterFile(files, other.node()).read();
            final NodeSet nodes =
                    found.record().map(record -> record.agreed().nodes()).orElse(NodeSet.EMPTY);
            if (nodes.size() > 1 && found.clusterName().equals(config.totem().clusterName()) && !other.isInUse()) {
                throw new IOException("this host was node " + other.node() + " of nodes " + nodes
                        + ", and would begin a second cluster of the same name as the only node " + own.node()
                        + ". Correct the nodelist, or give up the old cluster. "
                        + StoredState.remedy(own.directory().toString(), other.node()));
            }
        }
    }

    private void warnIfFleeting() {
        try {
            final String type = Files.getFileStore(own.directory()).type();
            if (FLEETING_FILE_SYSTEMS.contains(type)
                    && !own.directory().toString().contains(TEMPORARY)) {
                MAIN.warn(
                        "The state directory {} is on {}, so its data ends with this container or with the next boot."
                                + " Put it on a disk or a volume",
                        own.directory(),
                        type);
            }
        } catch (final IOException unknown) {
            MAIN.debug("The file system of {} is not known: {}", own.directory(), unknown.toString());
        }
    }

    /** What this host has stored under other ids, as it does if ids come from addresses that change. */
    private List<NodeFolder> neighbours(final ClusterConfig config) throws IOException {
        final List<NodeFolder> all = new ArrayList<>(NodeFolder.allIn(own.directory()));
        if (FormerDefault.HERE.parent().equals(of(config, own.node()).getParent())) {
            for (final Path sibling : NodeFolder.list(own.directory().getParent())) {
                NodeFolder.allIn(sibling).stream()
                        .filter(other -> config.nodeList().find(other.node()).isEmpty())
                        .forEach(all::add);
            }
        }
        final List<NodeFolder> others = new ArrayList<>();
        for (final NodeFolder other : all) {
            if (!other.node().equals(own.node()) && !other.stateFiles().isEmpty() && !other.isInUse()) {
                others.add(other);
            }
        }
        return others;
    }

    /** A state that this node has itself stays where it is. */
    private void take(final NodeFolder other) throws IOException {
        PrivateFiles.createDirectories(own.replicas());
        for (final Path file : other.stateFiles()) {
            if (Files.notExists(own.replicas().resolve(file.getFileName()))) {
                Files.move(file, own.replicas().resolve(file.getFileName()));
            }
        }
        Files.delete(other.offer());
    }

    public StoredState stored() {
        return stored;
    }

    /** Gives the durable replicas their files. {@code onSync} receives the ns that each sync has taken. */
    public void mount(final RecordFiles files, final Executor blocking, final LongConsumer onSync) {
        mounted = files;
        files.noteStrays(strays);
        files.awaitStampOf(stored.rosters());
        files.mount(new CoveredDisk(new FileDisk(own.replicas(), blocking, onSync), reserve));
    }

    /** What watches the disk for this budget. */
    public DiskWatch watch(final StateBudget budget, final DiskWatch.Listener listener) {
        final File directory = own.directory().toFile();
        return new DiskWatch(
                reserve,
                () -> directory.getTotalSpace() > 0
                        ? OptionalLong.of(directory.getUsableSpace())
                        : OptionalLong.empty(),
                budget,
                listener);
    }

    @Override
    public void close() {
        isClosed = true;
        if (mounted != null) {
            mounted.abandon();
        }
        stateFiles.close();
        reserve.close();
        lock.close();
    }

    /**
     * {@code system.state_dir} if it is set; else {@code $STATE_DIRECTORY}, which systemd sets for a service; else the
     * former default, if this node has data there. Blocks.
     */
    public static Optional<Path> find(final ClusterConfig config, final NodeId self) {
        return chosen(config.system().stateDir()).or(() -> FormerDefault.HERE.of(self));
    }

    /**
     * The same for a node that must have one.
     *
     * @throws NoStateDirectoryException if there is none
     */
    public static Path of(final ClusterConfig config, final NodeId self) {
        return find(config, self).orElseThrow(NoStateDirectoryException::new);
    }

    /**
     * The same for this {@code system.state_dir} without a node id. For the former default, that is the parent of the
     * directories of all nodes.
     *
     * @throws NoStateDirectoryException if no node has one
     */
    public static Path ofAllNodes(final String configured) {
        return chosen(configured)
                .or(() -> Optional.of(FormerDefault.HERE.parent()).filter(Files::isDirectory))
                .orElseThrow(NoStateDirectoryException::new);
    }

    private static Optional<Path> chosen(final String configured) {
        return Stream.of(configured, System.getenv("STATE_DIRECTORY"))
                .filter(path -> path != null && !path.isEmpty())
                .findFirst()
                .map(Path::of);
    }
}
