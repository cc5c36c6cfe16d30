/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one node knows of the memory of its cluster: the smallest budget, and what all states need together.
 *
 * <p>A state that serves on this node counts with its size here. Any other state counts with the greatest size that a
 * member has announced, because this node may have opened it late, or not at all. A durable state that was
 * closed keeps its room.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0098-one-budget-for-replicated-state.md}.
 */
public final class Ledger {
    /** A node announces its states again when they have changed by this fraction of the limit. */
    private static final int STEPS = 64;

    /** The figures of one group. */
    private static final class Row {
        private long ownBytes;
        private int servingReplicas;
        private long heardBytes;
        private long announcedBytes;

        /** The last known size of a durable state that was closed here, and may be opened again. */
        private long storedBytes;

        private long countedBytes() {
            return servingReplicas > 0 ? ownBytes : Math.max(ownBytes, Math.max(heardBytes, storedBytes));
        }

        private long unannouncedBytes() {
            return Math.abs(ownBytes - announcedBytes);
        }
    }

    private final Map<String, Row> rows = new HashMap<>();

    /** Also of absent nodes, which must hold all states when they return. */
    private final TreeMap<NodeId, Long> otherBudgets = new TreeMap<>();

    private final Map<NodeId, SortedMap<String, Long>> heard = new HashMap<>();
    private final Map<NodeId, Long> otherRegions = new HashMap<>();
    private final DiskLimits disks = new DiskLimits();
    private long ownRegionBytes;
    private long ownBudget;
    private long limitBytes;
    private long usedBytes;
    private long ownBytes;
    private long unannouncedBytes;
    private NodeSet members = NodeSet.EMPTY;
    private NodeSet roster = NodeSet.EMPTY;

    /** Null until this node is a member. */
    private NodeId self;

    private boolean isAnnouncementOwed;

    /** A node with this budget that has no state, and knows no other node. */
    public Ledger(final long budgetBytes) {
        onOwnBudget(budgetBytes);
    }

    /** The budget of this node has changed. */
    public void onOwnBudget(final long bytes) {
        ownBudget = bytes;
        isAnnouncementOwed = true;
        updateLimit();
    }

    /** The heap of this node has regions of this size; 0 if it has none. */
    public void onOwnRegions(final long bytes) {
        ownRegionBytes = bytes;
    }

    /** The memory that this padding takes on the member where it takes most. */
    public long bytesOf(final Padding padding) {
        return otherRegions.values().stream().map(padding::bytes).reduce(padding.bytes(ownRegionBytes), Math::max);
    }

    /** Empty until this node is a member. */
    public Optional<NodeId> self() {
        return Optional.ofNullable(self);
    }

    public DiskLimits disks() {
        return disks;
    }

    /** The budget of this node. */
    public long ownBudget() {
        return ownBudget;
    }

    /** The smallest budget of all nodes. */
    public long limitBytes() {
        return limitBytes;
    }

    /** The node with the smallest budget; empty if no other node has less than this one. */
    public Optional<NodeId> smallestNode() {
        return otherBudgets.entrySet().stream()
                .filter(other -> other.getValue() < ownBudget)
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
    }

    /** What all states of the cluster need. */
    public long usedBytes() {
        return usedBytes;
    }

    /** What the states on this node need. */
    public long ownBytes() {
        return ownBytes;
    }

    /** What this state needs, here or on another member. */
    public long bytesOfState(final String group) {
        final Row row = rows.get(group);
        return row == null ? 0 : row.countedBytes();
    }

    /** The groups of so many states that need more than {@code leastBytes}, the largest first. */
    public List<String> largest(final int count, final long leastBytes) {
        return rows.keySet().stream()
                .filter(group -> bytesOfState(group) > leastBytes)
                .sorted(Comparator.comparingLong(this::bytesOfState)
                        .reversed()
                        .thenComparing(Comparator.naturalOrder()))
                .limit(count)
                .toList();
    }

    /** The size of this state by {@link #stored}; 0 if it is not among those. */
    public long storedBytesOf(final String group) {
        final Row row = rows.get(group);
        return row == null ? 0 : row.storedBytes;
    }

    /** The sizes of the durable states that are closed here, or do not serve yet. */
    public SortedMap<String, Long> stored() {
        final SortedMap<String, Long> sizes = new TreeMap<>();
        rows.forEach((group, row) -> {
            if (row.storedBytes > 0) {
                sizes.put(group, row.storedBytes);
            }
        });
        return sizes;
    }

    /** Whether these other nodes have announced their states. */
    public boolean hasHeard(final NodeSet nodes) {
        return heard.keySet().containsAll(nodes.asList());
    }

    /** The number of nodes that may be writing. */
    public int writers() {
        return Math.max(1, members.size());
    }

    /** The size that this state may reach while the others stay as they are. Negative if they are over the limit. */
    public long roomFor(final String group) {
        final Row row = rows.get(group);
        return limitBytes - usedBytes + (row == null ? 0 : row.countedBytes());
    }

    /**
     * A replica on this node has changed.
     *
     * @param moreBytes by how much it has grown; negative if it has shrunk
     * @param moreServing 1 if it has begun to serve, -1 if it has stopped, otherwise 0
     */
    public void onReplica(final String group, final long moreBytes, final int moreServing) {
        final Row row = take(group);
        row.ownBytes += moreBytes;
        row.servingReplicas += moreServing;
        row.storedBytes = row.servingReplicas > 0 ? 0 : row.storedBytes;
        ownBytes += moreBytes;
        // The other nodes must not count a state that is gone.
        isAnnouncementOwed |= row.ownBytes == 0 && row.announcedBytes > 0;
        putBack(group, row);
    }

    /** A durable state of this size is closed, and remains in its file; 0 if the file is gone. */
    public void onStored(final String group, final long bytes) {
        final Row row = take(group);
        row.storedBytes = row.servingReplicas > 0 ? 0 : bytes;
        putBack(group, row);
    }

    /** The nodes that tell each other their figures have changed. */
    public void onMembers(final NodeId own, final NodeSet now) {
        self = own;
        members = now;
        isAnnouncementOwed = true;
        List.copyOf(heard.keySet()).stream()
                .filter(node -> !now.contains(node))
                .forEach(node -> onStatesOf(node, new TreeMap<>()));
        heard.keySet().removeIf(node -> !now.contains(node));
        otherRegions.keySet().removeIf(node -> !now.contains(node));
        updateLimit();
    }

    /** These are all nodes of the cluster. The budget of a node that was removed counts no longer. */
    public void onRoster(final NodeSet nodes) {
        if (!nodes.equals(roster)) {
            roster = nodes;
            updateLimit();
        }
    }

    /** A member has sent this. */
    public void onAnnouncement(final NodeId sender, final Announcement announcement) {
        if (sender.equals(self)) {
            return;
        }
        announcement.budgets().forEach((node, bytes) -> {
            if (node.equals(sender)) {
                otherBudgets.put(node, bytes);
            } else if (!members.contains(node) && otherBudgets.size() < Announcement.ENTRIES_MAX) {
                otherBudgets.putIfAbsent(node, bytes);
            }
        });
        otherRegions.put(sender, announcement.regionBytes());
        disks.onAnnouncement(sender, announcement.diskLimitBytes());
        onStatesOf(sender, announcement.states());
        updateLimit();
    }

    /** Whether {@link #announce} has news for the other members. */
    public boolean isAnnouncementDue() {
        return self != null
                && (isAnnouncementOwed || unannouncedBytes > limitBytes / STEPS || disks.isAnnouncementDue(usedBytes));
    }

    /** The figures of this node, which count as sent from now on. */
    public Announcement announce() {
        final TreeMap<NodeId, Long> budgets = new TreeMap<>();
        otherBudgets.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .limit(Announcement.ENTRIES_MAX - 1)
                .forEach(other -> budgets.put(other.getKey(), other.getValue()));
        budgets.put(self, ownBudget);
        final TreeMap<String, Long> states = new TreeMap<>();
        rows.entrySet().stream()
                .filter(row -> row.getValue().ownBytes > 0)
                .sorted(Comparator.comparingLong(row -> -row.getValue().ownBytes))
                .limit(Announcement.ENTRIES_MAX)
                .forEach(row -> states.put(row.getKey(), Math.min(Announcement.BYTES_MAX, row.getValue().ownBytes)));
        for (final String group : List.copyOf(rows.keySet())) {
            final Row row = take(group);
            row.announcedBytes = row.ownBytes;
            putBack(group, row);
        }
        isAnnouncementOwed = false;
        return new Announcement(budgets, states, ownRegionBytes, disks.announce());
    }

    private void onStatesOf(final NodeId node, final SortedMap<String, Long> states) {
        final SortedMap<String, Long> before = heard.put(node, states);
        states.keySet().forEach(this::updateHeard);
        if (before != null) {
            before.keySet().forEach(this::updateHeard);
        }
    }

    private void updateHeard(final String group) {
        final Row row = take(group);
        row.heardBytes = heard.values().stream()
                .mapToLong(states -> states.getOrDefault(group, 0L))
                .max()
                .orElse(0);
        if (row.storedBytes > 0 && row.heardBytes > 0) {
            row.storedBytes = row.heardBytes;
        }
        putBack(group, row);
    }

    private void updateLimit() {
        otherBudgets.keySet().removeIf(node -> !roster.isEmpty() && !roster.contains(node) && !members.contains(node));
        disks.onNodes(members, otherBudgets::containsKey);
        limitBytes = otherBudgets.values().stream().reduce(ownBudget, Math::min);
    }

    /** Takes a row out of the sums, so that it can be changed. */
    private Row take(final String group) {
        final Row row = rows.computeIfAbsent(group, absent -> new Row());
        usedBytes -= row.countedBytes();
        unannouncedBytes -= row.unannouncedBytes();
        return row;
    }

    private void putBack(final String group, final Row row) {
        usedBytes += row.countedBytes();
        unannouncedBytes += row.unannouncedBytes();
        if (row.countedBytes() == 0 && row.heardBytes == 0 && row.announcedBytes == 0 && row.servingReplicas == 0) {
            rows.remove(group);
        }
    }
}
