/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Invariants;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What one replica knows about the disks of all. An entry is <i>confirmed</i> when more than half of the replicas have
 * reported that they have stored it. Only reports of the current round count: the round is an entry itself, so a disk
 * that has it prevails over all states of earlier rounds, however many entries these have.
 *
 * <p>Source: {@code docs/decisions/0049-durable-state.md}.
 */
final class Durability {

    private final NodeId self;
    private final boolean hasDisk;

    /** The last index that each node has stored in this round. */
    private final Map<NodeId, Long> stored = new TreeMap<>();

    private Provenance.Origin origin;
    private boolean isRestarted;
    private boolean isOnDisks;
    private boolean hasStoodAside;
    private boolean mayBeBehind;

    /** The version with which the current round began; null unless a durable state is in force here. */
    private Version begun;

    private int replicas;
    private ReplicaSet set = ReplicaSet.NONE;

    private long confirmedIndex;
    private long indexOnDisks;
    private boolean isLifeNoted;

    /** {@code recovered} is null for a replica that stores nothing. */
    Durability(final NodeId self, final Recovered recovered) {
        this.self = self;
        hasDisk = recovered != null;
        final Recovered found = hasDisk ? recovered : Recovered.NOTHING;
        origin = found.origin();
        replicas = found.replicas();
        isRestarted = true;
        isOnDisks = isDurable();
    }

    /** Whether the state has ever been durable; then it stays so. */
    boolean isDurable() {
        return origin != Provenance.Origin.VOLATILE;
    }

    /** Whether all that was answered survives without the memory of this replica. */
    boolean isOnDisks() {
        return isOnDisks;
    }

    /** Whether the current round is confirmed, or need not be. */
    boolean isReady() {
        return !isDurable() || (begun != null && confirmedIndex >= begun.index());
    }

    Provenance provenance(final boolean hasServed) {
        return new Provenance(
                origin, hasDisk, hasServed, isRestarted && isDurable(), replicas, hasStoodAside, mayBeBehind);
    }

    /** Whether entries up to this version wait for disks. */
    boolean isUnconfirmed(final Version version) {
        return begun != null && confirmedIndex < version.index();
    }

    long confirmedIndex() {
        return confirmedIndex;
    }

    /** The others continue on this ring without this replica. */
    void onAside() {
        hasStoodAside = true;
        mayBeBehind = true;
    }

    /** The ring on which the replica has been is followed by another. */
    void onNextRing() {
        hasStoodAside = false;
        if (origin == Provenance.Origin.REOPENED) {
            origin = Provenance.Origin.INTACT;
        }
    }

    /**
     * This replica continues from the chosen state.
     *
     * @param durableReplicas of how many replicas a majority must store an entry; 0 if the state is in memory only
     */
    void onInForce(final Version version, final int durableReplicas, final ReplicaSet nodes) {
        hasStoodAside = false;
        mayBeBehind = false;
        if (durableReplicas == 0) {
            isRestarted = false;
            return;
        }
        origin = Provenance.Origin.INTACT;
        begun = version;
        replicas = durableReplicas;
        set = nodes;
    }

    /** What is not confirmed by now may or may not be part of the next state. */
    void onRoundOver(final Effects<ReplicaEffect> out) {
        if (begun != null) {
            out.add(new StateEffect.Abandon());
        }
        begun = null;
        stored.clear();
        confirmedIndex = 0;
        indexOnDisks = 0;
        isLifeNoted = false;
    }

    /** Whether a disk that has this version has entries of the current round. */
    boolean isOfRound(final Version version) {
        return begun != null && version.compareTo(begun) >= 0;
    }

    /** Whether the disks have entries that this replica had not applied when it last confirmed. */
    boolean isAhead() {
        return indexOnDisks > confirmedIndex;
    }

    /** No entry is confirmed by fewer disks; 0 unless a durable state is in force here. */
    int leastDisks() {
        return begun == null ? 0 : replicas / 2 + 1;
    }

    /** This node has stored the entries of the current round up to {@code index}. */
    void onStored(final NodeId node, final long index) {
        stored.merge(node, index, Math::max);
    }

    /** Confirms what a majority has stored. A receipt can overtake the entry, so that ends at the last applied one. */
    void confirm(final long appliedIndex, final Effects<ReplicaEffect> out) {
        if (begun != null && set.sets().size() > 1 && indexOfMajority() > 0) {
            // The earlier nodes can no longer continue by themselves, so no later entry needs their disks.
            set = set.completed();
        }
        indexOnDisks = begun == null ? 0 : indexOfMajority();
        final long index = Math.min(indexOnDisks, appliedIndex);
        if (index == 0) {
            return;
        }
        if (index > confirmedIndex) {
            checkConfirmed(index);
            confirmedIndex = index;
            isRestarted = false;
            isOnDisks = true;
            out.add(new StateEffect.Confirm(index));
        }
        // Not earlier: a life without a state on the same disk means that the state was lost.
        if (!isLifeNoted && (!hasDisk || stored.containsKey(self))) {
            isLifeNoted = true;
            out.add(new ReplicaEffect.StoreLife(begun.life(), begun.epoch()));
        }
    }

    private void checkConfirmed(final long index) {
        int disks = 0;
        for (final long each : stored.values()) {
            Invariants.check(
                    each >= begun.index(), "a report of entry %s counts in a round that began at %s", each, begun);
            disks += each >= index ? 1 : 0;
        }
        Invariants.check(
                2 * disks > replicas, "entry %s cannot be confirmed by %s disks of %s", index, disks, replicas);
    }

    /** The last index that enough disks have; 0 if there is none. */
    private long indexOfMajority() {
        final List<NodeId> furthestFirst = new ArrayList<>(stored.keySet());
        furthestFirst.sort(Comparator.comparing(stored::get, Comparator.reverseOrder()));
        NodeSet disks = NodeSet.EMPTY;
        for (final NodeId node : furthestFirst) {
            disks = disks.plus(node);
            if (set.hasNodes() ? set.missingFrom(disks) == 0 : disks.size() > replicas / 2) {
                return stored.get(node);
            }
        }
        return 0;
    }
}
