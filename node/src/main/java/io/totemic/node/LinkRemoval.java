/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.config.ClusterConfig;
import io.totemic.protocol.NodeId;
import io.totemic.settings.NodeSettings;
import io.totemic.totem.link.LinkPlan;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Stream;

/** A reload must not split the cluster by removing the only link that works. */
final class LinkRemoval {
    private LinkRemoval() {}

    /** Empty if no link is removed, or each peer that is reached keeps one that is up, with the same addresses. */
    static Optional<String> refusal(final NodeSettings running, final ClusterConfig next, final LinkState state) {
        final List<Integer> kept = next.links().numbers();
        if (!running.links().isRedundant() || kept.containsAll(running.links().numbers())) {
            return Optional.empty();
        }
        final NodeId self = running.self().nodeId();
        final LinkPlan before = LinkPlan.of(running.links(), running.configured());
        final LinkPlan after = LinkPlan.of(next.links(), next.nodeList().nodes());
        final SortedSet<NodeId> lost = state.reachedOver(link -> true);
        lost.retainAll(after.nodes().keySet());
        for (final LinkStatus status : state.links()) {
            final int link = status.link();
            if (status.state() == LinkStatus.State.UP
                    && kept.contains(link)
                    && Stream.of(self, status.peer())
                            .allMatch(node -> Objects.equals(
                                    before.addressesOn(link).get(node),
                                    after.addressesOn(link).get(node)))) {
                lost.remove(status.peer());
            }
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("node " + self + " reaches the nodes " + lost
                        + " only over links that would be removed or changed");
    }
}
