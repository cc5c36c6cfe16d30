/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.FileCondition;
import io.totemic.membership.RepeatedWrite;
import io.totemic.membership.StateFileException;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.ClusterId;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.RosterRecord;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** Keeps a {@link RosterFile} up to date. */
public final class FileRosterStore implements RosterStore {
    private static final Logger VOTEQ = NodeLoggers.get("totemic.VOTEQ");

    private final RosterFile file;
    private final String clusterName;
    private final RepeatedWrite writes;
    private final BooleanSupplier hasReplicatedData;
    private final RosterFile.Found found;
    private final Optional<LostRoster> lost;
    private volatile Identity written;

    /** The cluster of the last record, which may not be written yet. Guarded by this. */
    private ClusterId claimed;

    private volatile CompletableFuture<Void> stamped = CompletableFuture.completedFuture(null);

    /**
     * Reads the file.
     *
     * @param clusterName the name in this node's configuration
     */
    public FileRosterStore(
            final RosterFile file,
            final String clusterName,
            final WriteExecutors executors,
            final BooleanSupplier hasReplicatedData) {
        this.file = file;
        this.clusterName = clusterName;
        writes = new RepeatedWrite(file.toString(), executors, VOTEQ);
        this.hasReplicatedData = hasReplicatedData;
        found = file.read();
        lost = found.condition() == FileCondition.DAMAGED
                ? Optional.of(file.marker()
                        .read()
                        .map(marked -> new LostRoster(new ClusterId(marked.getLong()), marked.getLong()))
                        .orElse(LostRoster.UNKNOWN))
                : Optional.empty();
        final Identity stored = found.identity();
        written = stored.cluster().isKnown() && !found.clusterName().equals(clusterName) ? stored.renamed() : stored;
        claimed = written.cluster();
    }

    @Override
    public Optional<RosterRecord> load() {
        if (lost.isPresent()) {
            VOTEQ.error(
                    "{} {}, and ignored: this node does not know which nodes the cluster has agreed on",
                    file,
                    found.damage());
        } else if (written.isRenamed()) {
            VOTEQ.warn(
                    "{} was written in cluster {} under the name '{}', not '{}'. It counts only if most nodes"
                            + " have that cluster's state",
                    file,
                    written.cluster(),
                    found.clusterName(),
                    clusterName);
        }
        return found.record().map(record -> record.of(written));
    }

    @Override
    public Optional<LostRoster> lost() {
        return lost;
    }

    @Override
    public boolean hasReplicatedData() {
        return hasReplicatedData.getAsBoolean();
    }

    @Override
    public CompletableFuture<Void> stamped() {
        return stamped;
    }

    @Override
    public void store(final RosterRecord record, final Runnable onStored) {
        final ClusterId cluster = record.identity().cluster();
        claim(cluster);
        writes.submit(() -> {
            write(record);
            takeStampOf(cluster).ifPresent(waiting -> waiting.complete(null));
            onStored.run();
        });
    }

    private synchronized void claim(final ClusterId cluster) {
        if (!cluster.equals(claimed) && stamped.isDone()) {
            stamped = new CompletableFuture<>();
        }
        claimed = cluster;
    }

    /** What waits for the cluster that the disk now names; empty if a later record names another. */
    private synchronized Optional<CompletableFuture<Void>> takeStampOf(final ClusterId cluster) {
        if (!cluster.equals(claimed)) {
            return Optional.empty();
        }
        final CompletableFuture<Void> waiting = stamped;
        stamped = CompletableFuture.completedFuture(null);
        return Optional.of(waiting);
    }

    @Override
    public void noteRevert() {
        try {
            file.files().write(file.revertMark(), new byte[0]);
        } catch (final IOException e) {
            throw new StateFileException(file.files().pathOf(file.revertMark()), e);
        }
    }

    private void write(final RosterRecord record) throws IOException {
        final Identity identity = record.identity();
        if (written.isSettled() && !written.cluster().equals(identity.cluster())) {
            keepForeign(identity.cluster());
            // If the rest fails and is repeated, the file may no longer be the foreign one.
            written = Identity.NONE;
        }
        file.write(record, identity.isRenamed() ? found.clusterName() : clusterName);
        if (written.isRenamed() && !identity.isRenamed()) {
            VOTEQ.warn(
                    "Cluster {} was renamed from '{}' to '{}'", identity.cluster(), found.clusterName(), clusterName);
        }
        written = identity;
    }

    private void keepForeign(final ClusterId cluster) throws IOException {
        final String aside = file.name() + ".of-" + written.cluster();
        final Optional<byte[]> content = file.files().read(file.name());
        if (content.isPresent()) {
            file.files().write(aside, content.get());
        }
        VOTEQ.warn(
                "{} belongs to cluster {}, but this is cluster {}. It is set aside as {}",
                file,
                written.cluster(),
                cluster,
                aside);
    }
}
