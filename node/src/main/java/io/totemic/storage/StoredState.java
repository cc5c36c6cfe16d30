/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.log.NodeLoggers;
import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.FileRingIdStore;
import io.totemic.membership.RingIdStore;
import io.totemic.membership.StateFileException;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.Shown;
import io.totemic.quorum.ExpectedVotesStore;
import io.totemic.quorum.FileExpectedVotesStore;
import io.totemic.quorum.FileRosterStore;
import io.totemic.quorum.RosterFile;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.lease.FilePromiseStore;
import io.totemic.quorum.lease.PromiseStore;
import io.totemic.quorum.lease.RingCalendar;
import io.totemic.totem.keys.FileKeyStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * What a node finds in its state directory when it starts, checked and ready for use. The simulator opens its disks
 * with this too.
 *
 * <p>Source: {@code docs/decisions/0054-cluster-identity.md}, {@code docs/decisions/0055-checked-files.md}.
 */
@InternalApi
public record StoredState(
        RingIdStore ringIds,
        ExpectedVotesStore expectedVotes,
        RosterStore rosters,
        LifeStore lives,
        PromiseStore promises) {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");
    private static final String REVERTED = ".reverted";

    /**
     * Migrates and opens the files of this node. Blocks.
     *
     * @param replicas the files of its durable replicas
     * @param timeOfDayMs see {@link FileRingIdStore}
     * @throws UncheckedIOException if a file cannot be read or written, or the durable state is that of another cluster
     */
    public static StoredState open(
            final StateFiles files,
            final ClusterConfig config,
            final NodeId self,
            final Disk replicas,
            final WriteExecutors executors,
            final LongSupplier timeOfDayMs) {
        final RosterFile roster = new RosterFile(files, self);
        final LivesFile livesFile = new LivesFile(files, self);
        final boolean hasDurableState;
        final boolean isReverted = files.read(roster.revertMark()).isPresent();
        final boolean isFirstStart = !isReverted
                && Stream.of(
                                FileRingIdStore.fileOf(files, self),
                                roster.marker(),
                                FilePromiseStore.fileOf(files, self),
                                FilePromiseStore.fileForClients(files, self))
                        .allMatch(file -> file.condition() == FileCondition.ABSENT);
        try {
            if (isReverted) {
                setRevertedAside(roster, replicas);
            }
            hasDurableState = !RecordFiles.namesOn(replicas).isEmpty();
            final Optional<String> foreign = foreignness(roster, config);
            if (foreign.isPresent() && hasDurableState) {
                throw new IOException(
                        foreign.get() + ", and so does the durable state beside it. " + remedy(files.pathOf(""), self));
            }
            if (foreign.isPresent()) {
                final String ending = ".of-" + roster.read().identity().cluster();
                setRosterAside(files, self, ending);
                MAIN.warn("{}. It is set aside with the ending {}", foreign.get(), ending);
            }
            DirectoryMigration.run(files, replicas, self);
            check(roster, livesFile);
        } catch (final IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
        final CompletableFuture<RosterStore> stamp = new CompletableFuture<>();
        final FileLifeStore lives = new FileLifeStore(livesFile, write -> {
            final var _ = stamp.thenCompose(RosterStore::stamped)
                    .thenRun(() -> executors.now().execute(write));
        });
        final RosterStore rosters = new FileRosterStore(
                roster,
                config.totem().clusterName(),
                executors,
                () -> hasDurableState || !lives.all().isEmpty());
        stamp.complete(rosters);
        return new StoredState(
                notBelow(new FileRingIdStore(files, self, executors.now(), timeOfDayMs), lives.all(), timeOfDayMs),
                new FileExpectedVotesStore(files, executors),
                rosters,
                lives,
                new FilePromiseStore(files, self, isFirstStart && !hasDurableState, executors));
    }

    /** The node may have confirmed writes and pledged rosters that its files lack, so it starts like an empty one. */
    private static void setRevertedAside(final RosterFile roster, final Disk replicas) throws IOException {
        for (final String name : replicas.names()) {
            if (!name.endsWith(REVERTED)) {
                replicas.rename(name, name + REVERTED);
                replicas.syncDirectory();
            }
        }
        setRosterAside(roster.files(), roster.node(), REVERTED);
        roster.files().rename(roster.revertMark(), roster.revertMark() + REVERTED);
        MAIN.warn(
                "This node was reverted to a snapshot. Its states and its roster are set aside with the ending {}",
                REVERTED);
    }

    /** Why this roster is not that of the configured cluster; empty if only the other nodes can tell. */
    public static Optional<String> foreignness(final RosterFile roster, final ClusterConfig config) {
        final RosterFile.Found found = roster.read();
        final NodeSet configured = NodeSet.copyOf(config.nodeList().nodeIds());
        final String name = config.totem().clusterName();
        return found.record()
                .filter(record -> found.identity().cluster().isKnown()
                        && !found.clusterName().equals(name))
                .map(record -> record.agreed().nodes())
                .filter(nodes -> !nodes.equals(configured))
                .map(nodes -> roster + " belongs to cluster '" + found.clusterName() + "' with nodes " + nodes
                        + ", not to '" + name + "' with nodes " + configured);
    }

    /** What an operator can do about the durable state of another cluster in this directory. */
    public static String remedy(final String path, final NodeId node) {
        final String directory = Shown.word(path) + " --node-id " + node;
        return "To start without it, run totemic state set-aside " + directory
                + "; to use it in this cluster, run totemic state adopt " + directory;
    }

    /** Renames the files by which a node that does not run knows its cluster. */
    public static void setRosterAside(final StateFiles files, final NodeId node, final String ending)
            throws IOException {
        for (final String name : rosterFiles(files, node)) {
            files.rename(name, name + ending);
        }
    }

    /** Their names, in the order in which to remove them: while the last is there, the work is not done. */
    public static List<String> rosterFiles(final StateFiles files, final NodeId node) {
        final RosterFile roster = new RosterFile(files, node);
        return List.of(
                new LivesFile(files, node).name(),
                FileExpectedVotesStore.fileOf(files).name(),
                roster.marker().name(),
                roster.name());
    }

    /** The files of this node that have a content of fixed length. */
    public static List<CheckedFile> checkedFiles(final StateFiles files, final NodeId node) {
        return List.of(
                new RosterFile(files, node).marker(),
                FileRingIdStore.fileOf(files, node),
                FileExpectedVotesStore.fileOf(files),
                FileKeyStore.fileOf(files),
                FilePromiseStore.fileOf(files, node),
                FilePromiseStore.fileForClients(files, node));
    }

    /** Logs damage, and brings the marker of the roster up to date. */
    private static void check(final RosterFile roster, final LivesFile lives) {
        final RosterFile.Found found = roster.read();
        final FileCondition ofMarker = roster.marker().condition();
        for (final CheckedFile file : checkedFiles(roster.files(), roster.node())) {
            if (file.condition() == FileCondition.DAMAGED) {
                MAIN.error("{} is damaged, and ignored", file);
            }
        }
        found.record()
                .filter(record -> !roster.isMarked(record))
                .ifPresent(record -> mark(roster, record.identity().cluster(), record.number()));
        final Optional<ClusterId> cluster = lives.read().lives().values().stream()
                .max(Comparator.comparingLong(LifeStore.Life::ringSeq))
                .map(LifeStore.Life::cluster)
                .filter(ClusterId::isKnown);
        if (found.record().isEmpty() && ofMarker != FileCondition.INTACT && cluster.isPresent()) {
            // The node has served in a cluster, so it has lost its roster, and is not new.
            mark(roster, cluster.get(), 0);
        }
    }

    private static void mark(final RosterFile roster, final ClusterId cluster, final long number) {
        try {
            roster.mark(cluster, number);
        } catch (final IOException e) {
            throw new StateFileException(roster.marker().toString(), e);
        }
    }

    /** An intact file may still be an old copy, or that of an older cluster. */
    private static RingIdStore notBelow(
            final RingIdStore file, final Collection<LifeStore.Life> lives, final LongSupplier timeOfDayMs) {
        return new RingIdStore() {
            @Override
            public long load() {
                final long stored = lives.stream()
                        .mapToLong(LifeStore.Life::ringSeq)
                        .filter(seq -> seq != 0)
                        .reduce(file.load(), RingId::youngerSeq);
                return stored < RingCalendar.FIRST_SEQUENCE_BY_CLOCK
                        ? stored
                        : Math.max(stored, timeOfDayMs.getAsLong());
            }

            @Override
            public long timeOfDayMs() {
                return timeOfDayMs.getAsLong();
            }

            @Override
            public void persist(final long seq, final Consumer<Throwable> onDone) {
                file.persist(seq, onDone);
            }
        };
    }
}
