/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.ClusterView;
import io.totemic.protocol.Level;
import io.totemic.protocol.RingLevels;
import io.totemic.protocol.codec.LevelBits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Body of {@code GET /cluster/capabilities}: the levels of a node and its ring, and the numbers of the capabilities
 * that they stand for. They differ while a cluster is being upgraded.
 *
 * @param node the node that answers
 * @param ownLevel the level of that node, such as 0.7
 * @param ringLevel the level of the oldest member, which the ring uses; empty before the first ring
 * @param own the capabilities of that node
 * @param ring the capabilities of all members, which the ring uses; empty before the first ring
 * @param lackedBy for the id of each member that lacks some of {@code own}, those that it lacks
 * @param ringsHeldDown number of rings so far that could not use all of {@code own}
 * @param refused for the id of each node that is too old for a ring with this one, the reason and the remedy
 */
@JsonPropertyOrder({"node", "ownLevel", "ringLevel", "own", "ring", "lackedBy", "ringsHeldDown", "refused"})
public record CapabilitiesView(
        long node,
        String ownLevel,
        String ringLevel,
        List<Integer> own,
        List<Integer> ring,
        Map<String, List<Integer>> lackedBy,
        long ringsHeldDown,
        Map<String, String> refused) {

    public CapabilitiesView {
        own = List.copyOf(own);
        ring = List.copyOf(ring);
    }

    static CapabilitiesView of(final ClusterView view) {
        final RingLevels levels = view.membership().levels();
        final List<Integer> own = LevelBits.numbersOf(levels.own());
        final List<Integer> ring = levels.ofRing().map(LevelBits::numbersOf).orElse(List.of());
        final List<Integer> lacked =
                own.stream().filter(number -> !ring.contains(number)).toList();
        final Map<String, List<Integer>> lackedBy = new TreeMap<>();
        levels.behind().forEach(member -> lackedBy.put(member.toString(), lacked));
        final Map<String, String> refused = new TreeMap<>();
        levels.refused().forEach((node, sentence) -> refused.put(node.toString(), sentence));
        return new CapabilitiesView(
                view.self().nodeId().unsigned(),
                levels.own().toString(),
                levels.ofRing().map(Level::toString).orElse(""),
                own,
                ring,
                lackedBy,
                levels.ringsHeldDown(),
                refused);
    }
}
