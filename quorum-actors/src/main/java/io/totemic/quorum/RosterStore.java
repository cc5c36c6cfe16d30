/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.RosterRecord;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Persists what a node knows of the cluster's roster, and has promised about it. Called only on the ring loop. */
public interface RosterStore {

    /** For a node that stores nothing. */
    RosterStore NONE = new RosterStore() {
        @Override
        public Optional<RosterRecord> load() {
            return Optional.empty();
        }

        @Override
        public void store(final RosterRecord record, final Runnable onStored) {
            onStored.run();
        }
    };

    /** What was stored last; empty if nothing was. Called once, before the node starts. */
    Optional<RosterRecord> load();

    /**
     * Stores {@code record} asynchronously. {@code onStored} is run, by any thread, when it is on disk. A write
     * that fails is repeated. A record that a later one replaces meanwhile may never be written.
     */
    void store(RosterRecord record, Runnable onStored);

    /** Present if a record was stored, and is lost. Called after {@link #load}. */
    default Optional<LostRoster> lost() {
        return Optional.empty();
    }

    /**
     * Completes when the disk names the same cluster as the last record. No state may be written before, or a crash
     * could leave it beside the roster of another cluster. Safe from any thread.
     */
    default CompletableFuture<Void> stamped() {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether this node has the state of a map or another state machine, on disk or in memory. Does not block. */
    default boolean hasReplicatedData() {
        return false;
    }

    /**
     * The files may have gone back in time with the memory, so the next start must not use them. Blocks.
     *
     * @throws java.io.UncheckedIOException if that cannot be noted
     */
    default void noteRevert() {}
}
