/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PrimaryRule;
import io.totemic.protocol.RingChoice;
import io.totemic.protocol.message.Pulse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What the members of a ring suspect at one moment, and what follows from it. Each pulse asks for the same conclusions
 * again, so they are kept.
 */
final class Accusations {
    private record Verdict(PrimaryRule rule, Optional<SilenceEffect.Exclude> exclusion) {}

    private final NodeId self;
    private final NodeSet members;
    private final Pulse.Suspects own;
    private final SortedMap<NodeId, Pulse.Suspects> reports;
    private final NodeSet reporters;
    private final NodeSet unsteady;
    private final Pulse.Suspects byAnybody;

    /** The pairs of members that find each other late. */
    private final List<RingChoice.Fault> lateLinks;

    private Verdict last;

    /**
     * What the node {@code self} knows.
     *
     * @param own the suspects of this node
     * @param reports those of other members that are in touch with this node
     * @param unsteady the nodes of which this node has missed some answers within the last term
     */
    Accusations(
            final NodeId self,
            final NodeSet members,
            final Pulse.Suspects own,
            final SortedMap<NodeId, Pulse.Suspects> reports,
            final NodeSet unsteady) {
        this.self = self;
        this.members = members;
        this.own = own;
        this.reports = reports;
        this.unsteady = unsteady;
        reporters = NodeSet.copyOf(reports.keySet());
        byAnybody = new Pulse.Suspects(
                union(Pulse.Suspects::late), union(Pulse.Suspects::silent), union(Pulse.Suspects::stalling));
        lateLinks = brokenLinks(Pulse.Suspects::late);
    }

    Pulse.Suspects own() {
        return own;
    }

    /** The suspects of this node and of the others, taken together. */
    Pulse.Suspects byAnybody() {
        return byAnybody;
    }

    /** Whom to exclude now. Those that remain are a majority. */
    Optional<SilenceEffect.Exclude> verdict(final PrimaryRule rule) {
        final boolean isKnown = last != null && last.rule.equals(rule);
        // An equal rule replaces the last one too, so that the next call need not compare their votes.
        last = new Verdict(rule, isKnown ? last.exclusion : decide(rule));
        return last.exclusion;
    }

    private Optional<SilenceEffect.Exclude> decide(final PrimaryRule rule) {
        final NodeSet silent = byMajority(Pulse.Suspects::silent, rule);
        if (!silent.isEmpty()) {
            return Optional.of(new SilenceEffect.Exclude(silent, SilenceEffect.Cause.SILENT));
        }
        final NodeSet ends = outsideChoice();
        final List<RingChoice.Fault> dead = brokenLinks(Pulse.Suspects::silent);
        if (canSpare(ends, rule)
                && ends.asList().stream().allMatch(end -> dead.stream().anyMatch(link -> isToBlame(end, link)))) {
            return Optional.of(new SilenceEffect.Exclude(ends, SilenceEffect.Cause.BROKEN_LINK));
        }
        // If several stall, or one is out already, the cause is probably common to all.
        final NodeSet stalling = byMajority(Pulse.Suspects::stalling, rule);
        return own.stalling().size() == 1 && canSpare(stalling, rule)
                ? Optional.of(new SilenceEffect.Exclude(stalling, SilenceEffect.Cause.STALLING))
                : Optional.empty();
    }

    /** The nodes that are about to be excluded: the next ring would have to wait for any promise to them. */
    NodeSet aboutToBeExcluded(final boolean isWatching) {
        final NodeSet ends = isWatching ? outsideChoice() : NodeSet.EMPTY;
        return ends.isEmpty()
                ? lateLinks.stream()
                        .reduce(
                                own.late(),
                                (nodes, link) -> nodes.plus(link.one()).plus(link.other()),
                                NodeSet::plus)
                : own.late().plus(ends);
    }

    private NodeSet union(final Function<Pulse.Suspects, NodeSet> list) {
        return reports.values().stream().map(list).reduce(list.apply(own), NodeSet::plus);
    }

    /** A node that loses most of its frames can look like one broken link, and the other end must not pay for that. */
    private boolean isToBlame(final NodeId end, final RingChoice.Fault link) {
        return link.one().equals(end)
                && !unsteady.plus(missedByBystandersOf(NodeSet.of(end, link.other())))
                        .contains(link.other());
    }

    /** The nodes that members outside this link find late. A member that misses this node too is not believed. */
    private NodeSet missedByBystandersOf(final NodeSet link) {
        return reporters.minus(link).asList().stream()
                .map(member -> reports.get(member).late())
                .filter(late -> !late.contains(self))
                .reduce(NodeSet.EMPTY, NodeSet::plus);
    }

    private boolean canSpare(final NodeSet nodes, final PrimaryRule rule) {
        return !nodes.isEmpty() && rule.isMajority(members.minus(nodes).minus(own.late()));
    }

    private NodeSet byMajority(final Function<Pulse.Suspects, NodeSet> list, final PrimaryRule rule) {
        final NodeSet accused = list.apply(own).and(members);
        if (accused.isEmpty() || !rule.isMajority(reporters.plus(self))) {
            return NodeSet.EMPTY;
        }
        final List<NodeSet> lists = reports.values().stream().map(list).toList();
        return accused.filter(node -> rule.isMajority(reporters
                .filter(member -> lists.get(reporters.indexOf(member)).contains(node))
                .plus(self)));
    }

    /** The members that {@link RingChoice} leaves out. Only a node that misses no other one knows enough to say. */
    private NodeSet outsideChoice() {
        final NodeSet choice = lateLinks.isEmpty() || !own.late().and(members).isEmpty()
                ? NodeSet.EMPTY
                : RingChoice.of(members.asList(), members, lateLinks, nodes -> 2 * nodes.size() > members.size());
        return choice.isEmpty() ? choice : members.minus(choice);
    }

    /**
     * Pairs of members that miss each other, in both orders. A link that works one way brings neither of them an
     * answer.
     */
    private List<RingChoice.Fault> brokenLinks(final Function<Pulse.Suspects, NodeSet> list) {
        final List<RingChoice.Fault> links = new ArrayList<>();

        if (list.apply(byAnybody).and(reporters).isEmpty()) {
            return links;
        }
        reports.forEach((one, suspects) -> {
            for (final NodeId other : list.apply(suspects).and(reporters)) {
                final Pulse.Suspects ofOther = reports.get(other);
                // A member that misses this node too has more wrong with it than one link.
                if (list.apply(ofOther).contains(one)
                        && !suspects.late().plus(ofOther.late()).contains(self)) {
                    links.add(new RingChoice.Fault(one, other, true));
                }
            }
        });
        return links;
    }
}
