/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.ClusterView;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.Keeping;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Remembers what a node says only about the present: which nodes are keepers, and when one has slowed the ring down.
 * Safe from any thread.
 */
public final class Sightings {
    /** A keeper is on the ring without being in its group while it starts or ends. */
    private static final long FORGOTTEN_AFTER_MS = 30_000;

    /**
     * What has been seen so far.
     *
     * @param keepers also those that are absent now
     * @param slowAtMs when the count of each slow node was last seen to grow
     */
    public record Seen(Set<NodeId> keepers, Map<NodeId, Long> slowAtMs) {}

    private final Set<NodeId> keepers = new HashSet<>();
    private final Map<NodeId, Long> notKeepingSinceMs = new HashMap<>();
    private final Map<NodeId, Long> timesSlow = new HashMap<>();
    private final Map<NodeId, Long> slowAtMs = new HashMap<>();

    /** Adds what the node says now. */
    public synchronized Seen note(
            final ClusterView view, final Map<String, List<GroupMember>> groups, final long nowMs) {
        final NodeSet keeping = Keeping.nodesIn(Keeping.KEEPERS, groups);
        keeping.forEach(keepers::add);
        for (final NodeId node : List.copyOf(keepers)) {
            if (keeping.contains(node) || !view.membership().members().contains(node)) {
                notKeepingSinceMs.remove(node);
            } else if (nowMs - notKeepingSinceMs.computeIfAbsent(node, first -> nowMs) >= FORGOTTEN_AFTER_MS) {
                keepers.remove(node);
            }
        }
        view.tracker().timesSlow().forEach((node, count) -> {
            if (count > timesSlow.getOrDefault(node, 0L)) {
                timesSlow.put(node, count);
                slowAtMs.put(node, nowMs);
            }
        });
        return new Seen(Set.copyOf(keepers), Map.copyOf(slowAtMs));
    }
}
