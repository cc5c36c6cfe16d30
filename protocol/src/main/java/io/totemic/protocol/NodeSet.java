/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;

/**
 * An immutable set of nodes in ascending order, which is the order of the ring.
 *
 * <p>A type of its own rather than {@code java.util.Set}, so that iteration has the same order on every JVM and set
 * algebra reads as in the paper.
 */
public final class NodeSet implements Iterable<NodeId> {

    /** The empty set. */
    public static final NodeSet EMPTY = new NodeSet(new NodeId[0]);

    private final NodeId[] ascending;

    /** The values of the same nodes. Large clusters compare sets for each frame, which is faster on plain numbers. */
    private final int[] values;

    private NodeSet(final NodeId[] ascending, final int[] values) {
        this.ascending = ascending;
        this.values = values;
    }

    private NodeSet(final NodeId[] ascending) {
        this(ascending, new int[ascending.length]);
        for (int i = 0; i < values.length; i++) {
            values[i] = ascending[i].value();
        }
    }

    /** A set of these nodes; duplicates are ignored. */
    public static NodeSet of(final NodeId... nodes) {
        return copyOf(Arrays.asList(nodes));
    }

    /** A set of these nodes; duplicates are ignored. */
    public static NodeSet copyOf(final Collection<NodeId> nodes) {
        final NodeId[] sorted = nodes.toArray(new NodeId[0]);
        if (isAscending(sorted)) {
            return ofFirst(sorted, sorted.length);
        }
        Arrays.sort(sorted);
        int distinct = 0;
        for (final NodeId node : sorted) {
            if (distinct == 0 || !node.equals(sorted[distinct - 1])) {
                sorted[distinct++] = node;
            }
        }
        return ofFirst(sorted, distinct);
    }

    private static boolean isAscending(final NodeId[] nodes) {
        for (int i = 1; i < nodes.length; i++) {
            if (nodes[i - 1].compareTo(nodes[i]) >= 0) {
                return false;
            }
        }
        return true;
    }

    /** Takes over an array whose first {@code count} nodes are distinct and ascending. */
    private static NodeSet ofFirst(final NodeId[] ascending, final int count) {
        return count == 0
                ? EMPTY
                : new NodeSet(count == ascending.length ? ascending : Arrays.copyOf(ascending, count));
    }

    public int size() {
        return ascending.length;
    }

    public boolean isEmpty() {
        return ascending.length == 0;
    }

    /** The node at {@code index} in ascending order, 0..size - 1. */
    public NodeId get(final int index) {
        return ascending[index];
    }

    /** Index of {@code node} in ascending order; negative if it is not in the set. */
    public int indexOf(final NodeId node) {
        return indexOf(node.value());
    }

    /**
     * Index of the node whose {@link NodeId#value()} is {@code nodeId}, in ascending order; negative if it is not in
     * the set.
     */
    public int indexOf(final int nodeId) {
        // Most clusters number their nodes without gaps.
        final int guess = values.length == 0 ? -1 : nodeId - values[0];
        if (guess >= 0 && guess < values.length && values[guess] == nodeId) {
            return guess;
        }
        int low = 0;
        int high = values.length - 1;
        while (low <= high) {
            final int middle = (low + high) >>> 1;
            final int order = Integer.compareUnsigned(values[middle], nodeId);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -1 - low;
    }

    /** Whether {@code node} is in the set; false for null. */
    public boolean contains(final NodeId node) {
        return node != null && indexOf(node) >= 0;
    }

    /** Whether every node of this set is in {@code other}. */
    public boolean isSubsetOf(final NodeSet other) {
        if (size() >= other.size()) {
            return equals(other);
        }
        int at = 0;
        for (final int node : values) {
            at = other.skipBelow(node, at);
            if (!other.has(node, at)) {
                return false;
            }
        }
        return true;
    }

    /** The first index from {@code from} on whose node is not below this one. Walks two sets side by side. */
    private int skipBelow(final int node, final int from) {
        int at = from;
        while (at < values.length && Integer.compareUnsigned(values[at], node) < 0) {
            at++;
        }
        return at;
    }

    private boolean has(final int node, final int at) {
        return at < values.length && values[at] == node;
    }

    /** This set and {@code node}. */
    public NodeSet plus(final NodeId node) {
        return contains(node) ? this : plus(of(node));
    }

    /** The union. */
    public NodeSet plus(final NodeSet other) {
        if (other.isSubsetOf(this)) {
            return this;
        }
        final NodeId[] union = new NodeId[size() + other.size()];
        int count = 0;
        int at = 0;
        for (int i = 0; i < values.length; i++) {
            for (final int end = other.skipBelow(values[i], at); at < end; at++) {
                union[count++] = other.ascending[at];
            }
            at += other.has(values[i], at) ? 1 : 0;
            union[count++] = ascending[i];
        }
        System.arraycopy(other.ascending, at, union, count, other.size() - at);
        return ofFirst(union, count + other.size() - at);
    }

    /** This set without {@code node}. */
    public NodeSet minus(final NodeId node) {
        if (!contains(node)) {
            return this;
        }
        final int index = indexOf(node);
        final int count = size() - 1;
        final NodeId[] nodes = Arrays.copyOf(ascending, count);
        final int[] numbers = Arrays.copyOf(values, count);
        System.arraycopy(ascending, index + 1, nodes, index, count - index);
        System.arraycopy(values, index + 1, numbers, index, count - index);
        return count == 0 ? EMPTY : new NodeSet(nodes, numbers);
    }

    /** The difference. */
    public NodeSet minus(final NodeSet other) {
        if (other.isEmpty()) {
            return this;
        }
        return equals(other) ? EMPTY : select(other, false);
    }

    /** The intersection. */
    public NodeSet and(final NodeSet other) {
        return equals(other) ? this : select(other, true);
    }

    /** The nodes that meet a condition. */
    public NodeSet filter(final Predicate<NodeId> condition) {
        final NodeId[] kept = new NodeId[ascending.length];
        int count = 0;
        for (final NodeId node : ascending) {
            if (condition.test(node)) {
                kept[count++] = node;
            }
        }
        return count == ascending.length ? this : ofFirst(kept, count);
    }

    private NodeSet select(final NodeSet other, final boolean contained) {
        final NodeId[] kept = new NodeId[ascending.length];
        int count = 0;
        int at = 0;
        for (int i = 0; i < values.length; i++) {
            at = other.skipBelow(values[i], at);
            if (other.has(values[i], at) == contained) {
                kept[count++] = ascending[i];
            }
        }
        return count == ascending.length ? this : ofFirst(kept, count);
    }

    /**
     * The node with the lowest id, which is the representative of a ring of these nodes.
     *
     * @throws IllegalStateException if the set is empty
     */
    public NodeId lowest() {
        if (ascending.length == 0) {
            throw new IllegalStateException("an empty node set has no lowest node");
        }
        return ascending[0];
    }

    /**
     * The node to which {@code node} forwards the token.
     *
     * @throws IllegalArgumentException if {@code node} is not in the set
     */
    public NodeId successorOf(final NodeId node) {
        final int index = indexOf(node);
        if (index < 0) {
            throw new IllegalArgumentException("node " + node + " is not in " + this);
        }
        return ascending[(index + 1) % ascending.length];
    }

    /** An immutable list of the nodes in ascending order. */
    public List<NodeId> asList() {
        return List.of(ascending);
    }

    @Override
    public Iterator<NodeId> iterator() {
        // This iterator cannot remove, and so needs no copy.
        return Arrays.asList(ascending).iterator();
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof NodeSet that && (that == this || Arrays.equals(values, that.values));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    /** The ids separated by spaces, as Corosync logs lists of nodes. */
    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder();
        for (final NodeId node : ascending) {
            text.append(text.isEmpty() ? "" : " ").append(node);
        }
        return text.toString();
    }
}
