/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.RosterStore;
import io.totemic.quorum.core.LostRoster;
import io.totemic.quorum.core.RosterRecord;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers which nodes the cluster has last agreed on, as far as votequorum stores it on this node. That makes the
 * edition of the nodelist. Used only on the ring loop.
 */
final class KnownRoster implements RosterStore {

    private final RosterStore store;
    private final Runnable onChange;
    private RosterRecord last;

    /** Runs {@code onChange} after each change. */
    KnownRoster(final RosterStore store, final Runnable onChange) {
        this.store = store;
        this.onChange = onChange;
    }

    @Override
    public Optional<RosterRecord> load() {
        final Optional<RosterRecord> stored = store.load();
        stored.ifPresent(this::note);
        return stored;
    }

    @Override
    public void store(final RosterRecord record, final Runnable onStored) {
        store.store(record, onStored);
        note(record);
    }

    @Override
    public Optional<LostRoster> lost() {
        return store.lost();
    }

    @Override
    public boolean hasReplicatedData() {
        return store.hasReplicatedData();
    }

    /** The cluster whose editions this node counts. */
    ClusterId cluster() {
        return last == null ? ClusterId.NONE : last.identity().cluster();
    }

    private void note(final RosterRecord record) {
        last = record;
        onChange.run();
    }

    /**
     * Number of the edition of the nodelist that a node with these nodes has: how often the cluster has changed it. 0
     * if it never has, or has agreed on other nodes.
     */
    long editionOf(final Set<NodeId> nodes) {
        // The first roster is the one that all nodes were started with.
        return last == null || !last.agreed().votes().keySet().equals(nodes) ? 0 : Math.max(0, last.number() - 1);
    }
}
