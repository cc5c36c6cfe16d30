/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** A view of the nodes that a vote count takes for members. They can differ from the ring until all have reported. */
final class CountedMembers {
    private final NavigableMap<NodeId, NodeEntry> nodes;

    CountedMembers(final NavigableMap<NodeId, NodeEntry> nodes) {
        this.nodes = nodes;
    }

    /** False for null. */
    boolean contains(final NodeId node) {
        return node != null && nodes.containsKey(node) && nodes.get(node).isMember();
    }

    /** Null if there is no member. */
    NodeId lowest() {
        return firstOf(nodes);
    }

    /** Null if there is no member. */
    NodeId highest() {
        return firstOf(nodes.descendingMap());
    }

    private static NodeId firstOf(final SortedMap<NodeId, NodeEntry> ordered) {
        return ordered.entrySet().stream()
                .filter(node -> node.getValue().isMember())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    int votes() {
        int total = 0;
        for (final NodeEntry entry : nodes.values()) {
            total += entry.isMember() ? entry.votes() : 0;
        }
        return total;
    }

    SortedMap<NodeId, Integer> votesByNode() {
        final TreeMap<NodeId, Integer> votes = new TreeMap<>();
        nodes.forEach((node, entry) -> {
            if (entry.isMember()) {
                votes.put(node, entry.votes());
            }
        });
        return votes;
    }

    /** Whether the quorum device of a member votes, and lets its part win. */
    boolean haveMaster() {
        return any(entry -> entry.has(NodeFlags.DEVICE_MASTER_WINS) && entry.has(NodeFlags.DEVICE_CAST_VOTE));
    }

    boolean any(final Predicate<NodeEntry> condition) {
        return nodes.values().stream().anyMatch(entry -> entry.isMember() && condition.test(entry));
    }
}
