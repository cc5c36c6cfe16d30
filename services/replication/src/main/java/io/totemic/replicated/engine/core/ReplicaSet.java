/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Whose a state is, and which nodes hold its replicas. While these nodes change, the earlier ones count too, as in
 * Raft's joint consensus. Big-endian: cluster i64, number of sets u16, and for each its size u16 and node ids i32.
 *
 * @param cluster {@link ClusterId#NONE} until the state was in force in a cluster with a settled identity
 * @param sets the earliest first; empty if the last round knew only a number of replicas, or counted votes
 */
public record ReplicaSet(ClusterId cluster, List<NodeSet> sets) {
    /** Nothing is known. */
    public static final ReplicaSet NONE = of(ClusterId.NONE);

    public ReplicaSet {
        sets = List.copyOf(sets);
    }

    /** Of a state whose nodes are not known. */
    public static ReplicaSet of(final ClusterId cluster) {
        return new ReplicaSet(cluster, List.of());
    }

    boolean hasNodes() {
        return !sets.isEmpty();
    }

    /** The nodes that hold replicas from now on; empty if they are not known. */
    public NodeSet nodes() {
        return hasNodes() ? sets.get(sets.size() - 1) : NodeSet.EMPTY;
    }

    /** The nodes of all sets. */
    NodeSet allNodes() {
        return sets.stream().reduce(NodeSet.EMPTY, NodeSet::plus);
    }

    ReplicaSet ownedBy(final ClusterId owner) {
        return new ReplicaSet(owner, sets);
    }

    /** A change to these nodes begins. */
    ReplicaSet changingTo(final NodeSet next) {
        return new ReplicaSet(
                cluster,
                Stream.concat(sets.stream().filter(set -> !set.equals(next)), Stream.of(next))
                        .toList());
    }

    /** The earlier nodes can no longer continue by themselves. */
    ReplicaSet completed() {
        return sets.size() > 1 ? new ReplicaSet(cluster, List.of(nodes())) : this;
    }

    /** Whether these are more than half of each set. */
    boolean isMajority(final NodeSet nodes) {
        return sets.stream().allMatch(set -> 2 * set.and(nodes).size() > set.size());
    }

    /** Whether these have a node in common with each majority of that set. */
    static boolean isHalf(final NodeSet nodes, final NodeSet set) {
        return 2 * set.and(nodes).size() >= set.size();
    }

    /** How many more disks than these must have an entry: most of the last set, and half of each earlier one. */
    int missingFrom(final NodeSet disks) {
        int missing = nodes().size() / 2 + 1 - nodes().and(disks).size();
        for (int i = 0; i < sets.size() - 1; i++) {
            missing = Math.max(
                    missing,
                    (sets.get(i).size() + 1) / 2 - sets.get(i).and(disks).size());
        }
        return Math.max(0, missing);
    }

    /** Length when encoded. */
    public int sizeBytes() {
        return Long.BYTES
                + Short.BYTES
                + sets.stream()
                        .mapToInt(set -> Short.BYTES + Integer.BYTES * set.size())
                        .sum();
    }

    /** Appends this to the buffer. */
    public ByteBuffer encode(final ByteBuffer buffer) {
        buffer.putLong(cluster.bits()).putChar((char) sets.size());
        for (final NodeSet set : sets) {
            buffer.putChar((char) set.size());
            set.forEach(node -> buffer.putInt(node.value()));
        }
        return buffer;
    }

    /** Reads what {@link #encode} has written. */
    public static ReplicaSet decode(final ByteBuffer buffer) {
        final ClusterId cluster = new ClusterId(buffer.getLong());
        final List<NodeSet> sets = new ArrayList<>();
        for (int left = buffer.getChar(); left > 0; left--) {
            final List<NodeId> nodes = new ArrayList<>();
            for (int size = buffer.getChar(); size > 0; size--) {
                nodes.add(new NodeId(buffer.getInt()));
            }
            if (nodes.isEmpty()) {
                throw new IllegalArgumentException("a set of replicas has no node");
            }
            sets.add(NodeSet.copyOf(nodes));
        }
        return new ReplicaSet(cluster, sets);
    }
}
