/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PartitionForecast;
import io.totemic.protocol.QuorumExplanation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The vote counts of all members of one configuration, as maintained by each member.
 *
 * <p>The vote counts can differ: a member may remember another lowest node or other expected votes. Corosync keeps such
 * differences until the next membership change, when quorate members carry the others along. Here they are resolved at
 * once: the configuration is quorate if any member is, and the others adopt its numbers.
 */
final class Consensus {

    private final TreeMap<NodeId, VoteTally> tallies = new TreeMap<>();

    /** Creates the consensus of the members with these vote counts, at least one. */
    Consensus(final SortedMap<NodeId, VoteTally> tallies) {
        this.tallies.putAll(tallies);
    }

    /** Counts what the members have reported about themselves; those that were outdated have counted again. */
    void synchronise(final SortedMap<NodeId, List<QuorumMessage>> contributions, final Set<NodeId> outdated) {
        final TreeMap<NodeId, List<NodeInfo>> reports = new TreeMap<>();
        contributions.forEach((member, messages) -> reports.put(
                member,
                messages.stream()
                        .filter(NodeInfo.class::isInstance)
                        .map(NodeInfo.class::cast)
                        .map(info -> info.node() != null && outdated.contains(member)
                                ? tallies.get(member).nodeInfo().withDevice(info.flags())
                                : info)
                        .toList()));
        synchronise(reports);
    }

    /** Applies the state that each member has reported, in the order of their ids. Then all members decide. */
    void synchronise(final SortedMap<NodeId, List<NodeInfo>> said) {
        for (final VoteTally tally : tallies.values()) {
            said.forEach((sender, infos) -> infos.forEach(info -> tally.onNodeInfo(sender, info)));
            tally.finishSync();
        }
        final int votesLeft =
                tallies.values().stream().mapToInt(VoteTally::votesLeft).max().orElse(0);
        if (votesLeft > 0) {
            // Otherwise a member that has just started would soon impose the expected votes of its roster. It takes the
            // operator's number: this ring may be only a part of the nodes that were left.
            tallies.values().stream()
                    .filter(tally -> !tally.isDeviceLimited())
                    .forEach(tally -> tally.limitDeviceTo(votesLeft));
        }
        settle();
    }

    /** See {@link VoteTally#giveUpAbsentNodes}. */
    void giveUpAbsentNodes() {
        tallies.values().forEach(VoteTally::giveUpAbsentNodes);
        settle();
    }

    boolean isDeviceLimited() {
        return tallies.values().stream().anyMatch(VoteTally::isDeviceLimited);
    }

    /** Applies a message of {@code sender} at its position in the total order. */
    void onMessage(final NodeId sender, final QuorumMessage message) {
        if (message instanceof NodeInfo info) {
            tallies.values().forEach(tally -> tally.onNodeInfo(sender, info));
        } else if (message instanceof QuorumMessage.Reconfigure change) {
            tallies.values().forEach(tally -> tally.onReconfigure(change));
        } else {
            final VoteTally own = tallies.get(sender);
            if (own != null && message instanceof QuorumMessage.WindowExpired expired) {
                own.onWindowExpired(expired.window());
            } else if (own != null && message instanceof QuorumMessage.DeviceReport report) {
                tallies.values().forEach(tally -> tally.countDeviceWith(report.votes()));
                final NodeInfo info = own.nodeInfo().withDevice(report.flags());
                tallies.values().forEach(tally -> tally.onNodeInfo(sender, info));
            }
        }
        settle();
    }

    private void settle() {
        if (decider() == null) {
            // No member is quorate by its own rule any longer, so members that only adopted the decision must decide
            // again.
            tallies.values().stream().filter(VoteTally::isQuorate).forEach(VoteTally::finishSync);
        }
        final VoteTally decider = decider();
        if (decider != null) {
            for (final VoteTally tally : tallies.values()) {
                if (!tally.isQuorate()) {
                    tally.adopt(decider);
                }
            }
        }
    }

    /** The same members if they counted by another roster. Does not change any state. */
    Consensus following(final Roster roster) {
        return supposing(copy -> copy.follow(roster));
    }

    /** The same if they had just been started with it, so that its wait_for_all applies. */
    Consensus startingWith(final Roster roster) {
        return supposing(copy -> copy.startWith(roster));
    }

    /** The same members if these had no votes. Does not change any state. */
    Consensus withoutVotesOf(final NodeSet members) {
        return supposing(copy -> copy.discount(members));
    }

    /** The same members if they did not wait for all. Does not change any state. */
    Consensus withoutWaitingForAll() {
        return supposing(VoteTally::stopWaitingForAll);
    }

    /** An equal count that changes independently. */
    Consensus copy() {
        return supposing(VoteTally::finishSync);
    }

    private Consensus supposing(final Consumer<VoteTally> change) {
        final TreeMap<NodeId, VoteTally> copies = new TreeMap<>();
        tallies.forEach((node, tally) -> copies.put(node, VoteTally.of(tally.state())));
        copies.values().forEach(change);
        final Consensus supposed = new Consensus(copies);
        supposed.settle();
        return supposed;
    }

    int deviceVotes() {
        return tallies.values().stream().mapToInt(VoteTally::deviceVotes).max().orElse(0);
    }

    boolean isQuorate() {
        return decider() != null;
    }

    /** The first member that is quorate by its own rule; null if there is none. */
    private VoteTally decider() {
        return tallies.values().stream()
                .filter(VoteTally::isQuorateByItself)
                .findFirst()
                .orElse(null);
    }

    /**
     * The quorum decision, as explained by the first member that is quorate by its own rule, or by the first member if
     * there is none.
     */
    QuorumExplanation explanation() {
        final VoteTally decider = decider();
        return (decider == null ? tallies.firstEntry().getValue() : decider).explanation();
    }

    /** The vote count of a member; null if the member's state could not be decoded. */
    VoteTally of(final NodeId member) {
        return tallies.get(member);
    }

    /**
     * The decision that {@code part} would reach if it formed a configuration. It may contain nodes that are not
     * members now. Does not change any state.
     */
    PartitionForecast whatIf(final NodeSet part, final VoteQuorumSettings settings) {
        final PartitionForecast alone = forecast(part, settings, 0);
        return new PartitionForecast(
                part,
                alone.atOnce(),
                alone.afterWindow(),
                settings.device()
                        .map(device -> forecast(part, settings, NodeFlags.DEVICE_CAST_VOTE)
                                .atOnce()));
    }

    private PartitionForecast forecast(final NodeSet part, final VoteQuorumSettings settings, final int vote) {
        final TreeMap<NodeId, VoteTally> copies = new TreeMap<>();
        final TreeMap<NodeId, List<NodeInfo>> said = new TreeMap<>();
        for (final NodeId node : part) {
            final VoteTally known = tallies.get(node);
            final VoteTally copy =
                    known == null ? VoteTally.starting(settings.seenFrom(node)) : VoteTally.of(known.state());
            final int windowBefore = copy.window();
            copy.beginSync(part);
            if (copy.window() == windowBefore) {
                copy.closeWindow();
            }
            copies.put(node, copy);
            final NodeInfo info = copy.nodeInfo();
            said.put(
                    node,
                    List.of(info.withDevice((info.flags() & ~NodeFlags.DEVICE_CAST_VOTE) | vote), copy.deviceInfo()));
        }
        final Consensus supposed = new Consensus(copies);
        supposed.synchronise(said);
        final QuorumExplanation atOnce = supposed.explanation();
        Optional<QuorumExplanation> afterWindow = Optional.empty();
        if (copies.values().stream().anyMatch(VoteTally::isWindowOpen)) {
            copies.forEach((node, copy) -> supposed.onMessage(node, new QuorumMessage.WindowExpired(copy.window())));
            afterWindow = Optional.of(supposed.explanation());
        }
        return new PartitionForecast(part, atOnce, afterWindow);
    }
}
