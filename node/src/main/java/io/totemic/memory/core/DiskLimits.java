/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one node knows of the disks of its cluster. Each disk has a <i>limit</i>: the size that all states together may
 * reach before it is full, in the bytes of the {@link Ledger}. So writes use up the room between two looks at a disk.
 *
 * <p>Not thread-safe. Source: {@code docs/decisions/0196-disks-have-a-budget.md}.
 */
public final class DiskLimits {
    /** The limit of a node that stores nothing, or does not know its disk. */
    public static final long NONE = Announcement.BYTES_MAX;

    private static final long STEP_LEAST_BYTES = 16 * 1024;

    /** A node announces its limit again when its room has changed by this fraction. */
    private static final int STEPS = 8;

    private final SortedMap<NodeId, Long> ofMembers = new TreeMap<>();

    /** The other nodes that store states, whether they are present or not. */
    private final Set<NodeId> storing = new TreeSet<>();

    private long own = NONE;
    private long announced = NONE;
    private long limitBytes = NONE;

    /** The size that all states may reach before a write can no longer be stored by a majority. */
    public long limitBytes() {
        return limitBytes;
    }

    public long own() {
        return own;
    }

    /** The limits of the other members that store states. */
    public SortedMap<NodeId, Long> ofMembers() {
        return Collections.unmodifiableSortedMap(ofMembers);
    }

    public void onOwn(final long bytes) {
        own = Math.clamp(bytes, 0, NONE);
        update();
    }

    void onAnnouncement(final NodeId sender, final long bytes) {
        if (bytes == NONE) {
            ofMembers.remove(sender);
            storing.remove(sender);
        } else {
            ofMembers.put(sender, bytes);
            storing.add(sender);
        }
        update();
    }

    /** Only {@code members} can store a write. Nodes that are neither those nor {@code known} have been removed. */
    void onNodes(final NodeSet members, final Predicate<NodeId> known) {
        ofMembers.keySet().removeIf(node -> !members.contains(node));
        storing.removeIf(known.negate());
        update();
    }

    private void update() {
        final List<Long> greatestFirst = Stream.concat(ofMembers.values().stream(), Stream.of(own))
                .filter(bytes -> bytes != NONE)
                .sorted(Comparator.reverseOrder())
                .toList();
        final int majority = (storing.size() + (own == NONE ? 0 : 1)) / 2 + 1;
        limitBytes = greatestFirst.isEmpty() ? NONE : greatestFirst.get(Math.min(majority, greatestFirst.size()) - 1);
    }

    boolean isAnnouncementDue(final long usedBytes) {
        return (own == NONE) != (announced == NONE)
                || (own <= usedBytes && usedBytes < announced)
                || Math.abs(own - announced) > Math.max(STEP_LEAST_BYTES, Math.abs(own - usedBytes) / STEPS);
    }

    long announce() {
        announced = own;
        return own;
    }
}
