/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.Replicas;
import io.totemic.config.NodeConfig;
import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeEvent;
import io.totemic.memory.StateUse;
import io.totemic.node.ThisBuild;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.group.GroupMember;
import io.totemic.spi.StateType;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Makes a {@link StatusView} of what a node knows. */
public final class StatusPicture {

    private static final int CHANGES = 8;

    /** The groups of the node itself. */
    private static final Set<String> OWN_GROUPS = Set.of("totemic.clients", "totemic.budget", "totemic.files");

    private final StatusSources sources;
    private final Times times;
    private final NodeSet members;
    private final List<StatusView.Node> nodes;

    private StatusPicture(final StatusSources sources, final long nowMs, final ZoneId zone) {
        this.sources = sources;
        times = new Times(nowMs, zone);
        members = sources.view().membership().members();
        nodes = nodes();
    }

    /**
     * The status of a node.
     *
     * @param nowMs the time in ms since 1970
     * @param zone for times in sentences
     */
    public static StatusView of(final StatusSources sources, final long nowMs, final ZoneId zone) {
        return new StatusPicture(sources, nowMs, zone).view();
    }

    private StatusView view() {
        final List<String> links = links();
        final List<StatusView.Group> groups = groups();
        final StatusVerdict verdict = new StatusVerdict(sources, nodes, times);
        final boolean isImpaired =
                !links.isEmpty() || !sources.replicas().stream().allMatch(Replicas.Status::isServing);
        return new StatusView(
                verdict.sentence(),
                verdict.level(isImpaired
                        || !sources.failedLinks().isEmpty()
                        || !sources.sickNodes().isEmpty()
                        || !sources.view().membership().levels().refused().isEmpty()
                        || sources.nextStart().isPresent()
                        || sources.ofStates().stream().anyMatch(StateType.Warning::stopsWork)
                        || sources.budget().isNearlyFull()
                        || sources.clients().isNearlyFull()
                        || sources.states().stream().anyMatch(StateUse::isNearlyFull)),
                times.nowMs(),
                sources.view().self().nodeId().unsigned(),
                new StatusView.Ring(
                        sources.cluster(),
                        sources.view().membership().state().name(),
                        members.isEmpty()
                                ? null
                                : sources.view().membership().installedRingId().toString(),
                        sources.view().self().link()),
                quorum(),
                nodes,
                links,
                groups,
                changes(),
                StatusWarnings.of(sources, nodes, times),
                List.of(
                        new StatusView.Budget(
                                StatusView.Budget.STATE,
                                sources.budget().usedBytes(),
                                sources.budget().limitBytes(),
                                sources.budget().refusals()),
                        new StatusView.Budget(
                                StatusView.Budget.CLIENTS,
                                sources.clients().usedBytes(),
                                sources.clients().limitBytes(),
                                sources.clients().refusals())));
    }

    private List<StatusView.Node> nodes() {
        final TreeMap<NodeId, StatusView.Node> all = new TreeMap<>();
        for (final NodeConfig node : sources.view().configured()) {
            all.put(node.nodeId(), node(node.nodeId(), node.name(), node.ringAddresses(), node.quorumVotes()));
        }
        members.forEach(id -> all.computeIfAbsent(id, stranger -> node(stranger, "", List.of(), 0)));
        for (final QuorumStatus.Node counted : sources.view().quorum().nodes()) {
            // An operator may have changed the votes since the start.
            all.computeIfPresent(
                    counted.node(), (id, node) -> node(id, node.name(), node.addresses(), counted.votes()));
        }
        return List.copyOf(all.values());
    }

    private StatusView.Node node(final NodeId id, final String name, final List<String> addresses, final int votes) {
        final JournalPage.Presence presence = sources.journal().presence().get(id);
        final boolean isUp = members.contains(id);
        final boolean isSelf = id.equals(sources.view().self().nodeId());
        final boolean isKnown =
                presence != null && presence.isMember() == isUp && (!isUp || isSelf || presence.hasArrived());
        return new StatusView.Node(
                id.unsigned(),
                name,
                addresses,
                votes,
                isUp,
                isKnown ? presence.sinceMs() : 0,
                presence != null,
                sources.seen().keepers().contains(id),
                isSelf
                        ? ThisBuild.release().toString()
                        : sources.view().membership().levels().versions().get(id));
    }

    private StatusView.Quorum quorum() {
        final QuorumStatus status = sources.view().quorum();
        final JournalPage.Entry last = sources.journal().quorum();
        return new StatusView.Quorum(
                switch (status.verdict().state()) {
                    case PENDING -> "pending";
                    case QUORATE -> "quorate";
                    case NOT_QUORATE -> "not quorate";
                },
                last == null || status.verdict().state() == QuorumVerdict.State.PENDING ? 0 : last.atMs(),
                status.explanation().sentence(),
                sources.mayFail().isPresent() ? sources.mayFail().getAsInt() : null,
                sources.mayFailWithDevice().isPresent()
                        ? sources.mayFailWithDevice().getAsInt()
                        : null);
    }

    private List<String> links() {
        final List<String> links = new ArrayList<>();
        sources.view().membership().linkFaults().forEach(fault -> links.add(fault.toString()));
        for (final PeerStatus peer : sources.view().membership().peers()) {
            if (peer.isQuarantined() && !members.contains(peer.node())) {
                links.add("node " + peer.node() + " was lost or excluded " + count(peer.exclusions(), "time") + "; "
                        + conditionOfReturn(peer));
            }
        }
        return links;
    }

    private String conditionOfReturn(final PeerStatus peer) {
        if (sources.view().membership().linkFaults().stream()
                .anyMatch(
                        fault -> fault.from().equals(peer.node()) || fault.to().equals(peer.node()))) {
            return "it cannot return while these packets are lost";
        }
        if (sources.sickNodes().stream().anyMatch(sick -> sick.node().equals(peer.node()))) {
            return "it cannot return while it is sick, as the warnings explain";
        }
        return "it returns when it and all members hear each other"
                + (peer.holdNs() == 0
                        ? ""
                        : ", but not within " + Times.length(TimeUnit.NANOSECONDS.toMillis(peer.holdNs()))
                                + " of the last time");
    }

    private List<StatusView.Group> groups() {
        final Map<String, String> replicas = new TreeMap<>();
        for (final Replicas.Status replica : sources.replicas()) {
            // A new state that waits for other nodes keeps its node ready, but takes no calls yet.
            replicas.put(
                    replica.group(), replica.isServing() && replica.reason().isEmpty() ? "serves" : replica.reason());
        }
        final List<StatusView.Group> groups = new ArrayList<>();
        sources.groups().forEach((name, joined) -> {
            if (!OWN_GROUPS.contains(name)) {
                groups.add(new StatusView.Group(name, joined.size(), nodesOf(joined), replicas.remove(name)));
            }
        });
        replicas.forEach((name, state) -> groups.add(new StatusView.Group(name, 0, List.of(), state)));
        return groups;
    }

    private static List<Long> nodesOf(final List<GroupMember> joined) {
        return joined.stream()
                .map(member -> member.node().unsigned())
                .distinct()
                .toList();
    }

    private List<StatusView.Change> changes() {
        final List<JournalPage.Entry> events = sources.journal().ofCluster();
        final List<StatusView.Change> changes = new ArrayList<>();
        for (int i = events.size() - 1; i >= 0 && changes.size() < CHANGES; i--) {
            changes.add(new StatusView.Change(
                    events.get(i).atMs(), text(events.get(i).event())));
        }
        return changes;
    }

    private static String text(final NodeEvent event) {
        if (event instanceof NodeEvent.RingChanged change) {
            return "ring " + change.ringId() + " of " + named(change.members())
                    + (change.joined().isEmpty() ? "" : "; joined: " + change.joined())
                    + (change.left().isEmpty() ? "" : "; left: " + change.left())
                    + "; " + change.cause();
        }
        if (event instanceof NodeEvent.QuorumChanged change) {
            return (change.isQuorate() ? "quorum gained: " : "no quorum: ") + change.reason();
        }
        if (event instanceof NodeEvent.LinkChanged change) {
            return "link " + change.link() + " to node " + change.peer()
                    + (change.isConnected() ? " is up" : " is down");
        }
        return event instanceof NodeEvent.Quarantined away
                ? "node " + away.node() + " was lost too often and must stay away for "
                        + Times.length(TimeUnit.NANOSECONDS.toMillis(away.holdNs()))
                : event.toString();
    }

    static String named(final NodeSet nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ")
                + nodes.asList().stream().map(NodeId::toString).collect(Collectors.joining(", "));
    }

    static String count(final long number, final String thing) {
        return number + " " + thing + (number == 1 ? "" : "s");
    }
}
