/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.message.Pulse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What the members of a ring suspect at one moment, and what follows from it.
 *
 * @param own the suspects of this node
 * @param reports those of other members that are in touch with this node
 * @param unsteady the nodes of which this node has missed some answers within the last term
 */
record Accusations(
        NodeId self, NodeSet members, Pulse.Suspects own, SortedMap<NodeId, Pulse.Suspects> reports, NodeSet unsteady) {

    /** Whom to exclude now. Those that remain are a majority. */
    Optional<SilenceEffect.Exclude> verdict(final PrimaryRule rule, final boolean mayBan) {
        final NodeSet silent = byMajority(Pulse.Suspects::silent, rule);
        if (!silent.isEmpty()) {
            return Optional.of(new SilenceEffect.Exclude(silent, SilenceEffect.Cause.SILENT));
        }
        final NodeSet end = endOfAllBrokenLinks();
        if (brokenLinks(Pulse.Suspects::silent).stream().anyMatch(link -> isToBlame(end, link))
                && canSpare(end, rule)) {
            return Optional.of(new SilenceEffect.Exclude(end, SilenceEffect.Cause.BROKEN_LINK));
        }
        // If several stall, or one is out already, the cause is probably common to all.
        final NodeSet stalling = byMajority(Pulse.Suspects::stalling, rule);
        return mayBan && own.stalling().size() == 1 && canSpare(stalling, rule)
                ? Optional.of(new SilenceEffect.Exclude(stalling, SilenceEffect.Cause.STALLING))
                : Optional.empty();
    }

    /** The nodes that are about to be excluded: the next ring would have to wait for any promise to them. */
    NodeSet aboutToBeExcluded(final boolean isWatching) {
        final NodeSet end = isWatching ? endOfAllBrokenLinks() : NodeSet.EMPTY;
        return end.isEmpty()
                ? brokenLinks(Pulse.Suspects::late).stream().reduce(own.late(), NodeSet::plus)
                : own.late().plus(end);
    }

    NodeSet byAnybody(final Function<Pulse.Suspects, NodeSet> list) {
        return reports.values().stream().map(list).reduce(list.apply(own), NodeSet::plus);
    }

    /** A node that loses most of its frames can look like one broken link, and the other end must not pay for that. */
    private boolean isToBlame(final NodeSet end, final NodeSet link) {
        return end.isSubsetOf(link) && link.minus(end).and(unsteady).isEmpty();
    }

    private boolean canSpare(final NodeSet nodes, final PrimaryRule rule) {
        return !nodes.isEmpty() && rule.isMajority(members.minus(nodes).minus(own.late()));
    }

    private NodeSet byMajority(final Function<Pulse.Suspects, NodeSet> list, final PrimaryRule rule) {
        final NodeSet accused = list.apply(own).and(members);
        if (accused.isEmpty()
                || !rule.isMajority(NodeSet.copyOf(reports.keySet()).plus(self))) {
            return NodeSet.EMPTY;
        }
        NodeSet found = NodeSet.EMPTY;
        for (final NodeId node : accused) {
            final List<NodeId> accusers = reports.keySet().stream()
                    .filter(member -> list.apply(reports.get(member)).contains(node))
                    .toList();
            if (rule.isMajority(NodeSet.copyOf(accusers).plus(self))) {
                found = found.plus(node);
            }
        }
        return found;
    }

    /** The one node without which no link is broken, or none. All members choose the higher of two. */
    private NodeSet endOfAllBrokenLinks() {
        final NodeSet ends =
                brokenLinks(Pulse.Suspects::late).stream().reduce(NodeSet::and).orElse(NodeSet.EMPTY);
        return ends.isEmpty() ? ends : NodeSet.of(ends.get(ends.size() - 1));
    }

    /** Pairs of members that miss each other. A link that works one way brings neither of them an answer. */
    private List<NodeSet> brokenLinks(final Function<Pulse.Suspects, NodeSet> list) {
        final List<NodeSet> links = new ArrayList<>();
        final NodeSet reporters = NodeSet.copyOf(reports.keySet());
        if (byAnybody(list).and(reporters).isEmpty()) {
            return links;
        }
        reports.forEach((one, suspects) -> {
            for (final NodeId other : list.apply(suspects).and(reporters)) {
                final Pulse.Suspects ofOther = reports.get(other);
                // A member that misses this node too has more wrong with it than one link.
                if (list.apply(ofOther).contains(one)
                        && !suspects.late().plus(ofOther.late()).contains(self)) {
                    links.add(NodeSet.of(one, other));
                }
            }
        });
        return links;
    }
}
