/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.check;

import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RingId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** What votequorum reported to its subscribers, by process, and how the nodes were configured. */
public final class QuorumTrace {

    /**
     * A notification of a subscriber.
     *
     * @param ringId name of the ring in this trace; null before the first
     */
    public record Reported(RingId ringId, QuorumStatus status, long atNs) {

        boolean isQuorate() {
            return status.verdict().isQuorate();
        }

        boolean isPending() {
            return status.verdict().state() == QuorumVerdict.State.PENDING;
        }
    }

    /**
     * The timeouts of a process.
     *
     * @param tokenNs its token timeout
     * @param leaseNs how long its quorum lease lasts after the last token but one
     */
    record Times(long tokenNs, long leaseNs) {}

    private final Map<Trace.ProcessId, List<Reported>> received = new LinkedHashMap<>();
    private final TreeMap<NodeId, Integer> configuredVotes = new TreeMap<>();
    private final Set<NodeId> disturbed = new TreeSet<>();
    private final Map<NodeId, NavigableSet<Long>> clockJumps = new TreeMap<>();
    private final Map<Trace.ProcessId, TreeMap<Long, Times>> times = new HashMap<>();
    private final Map<Trace.ProcessId, LeaseLog> leases = new HashMap<>();
    private long tokenNs;
    private boolean isPlain = true;
    private boolean hasProvider = true;
    private boolean isOpenToUsers;
    private boolean hasChangingRosters;
    private Optional<Set<RingId>> continuousMajorities = Optional.empty();
    private long made;
    private long refused;

    /** Notes the configuration of the nodes: the votes of each, and the token timeout in ns. */
    public void configured(final SortedMap<NodeId, Integer> votes, final long newTokenNs) {
        configuredVotes.putAll(votes);
        tokenNs = newTokenNs;
    }

    /** Notes that options are set or votes are changed, so that a majority that is up need not be quorate. */
    public void notPlain() {
        isPlain = false;
    }

    /** Notes that the nodelist and the votes change by agreement, so that any majority is one of all nodes. */
    public void rostersChange() {
        isPlain = false;
        hasChangingRosters = true;
    }

    boolean hasChangingRosters() {
        return hasChangingRosters;
    }

    /**
     * Notes that an operator gives up most nodes, or begins a new cluster on their hosts. Later rings need not share a
     * node with the earlier ones, so only the earlier ones are held against each other.
     */
    public void endContinuity() {
        continuousMajorities = Optional.of(majorities());
    }

    /** Notes that no votes are counted, so that every ring is quorate. */
    public void withoutProvider() {
        hasProvider = false;
    }

    boolean hasProvider() {
        return hasProvider;
    }

    /** Notes that users can change votes, which shows only in the quorum decisions that follow. */
    public void openToUsers() {
        isOpenToUsers = true;
    }

    /** Whether a majority of nodes that is up must be quorate. */
    boolean isPlain() {
        return isPlain && !(isOpenToUsers && isChanged());
    }

    private boolean isChanged() {
        final int all =
                configuredVotes.values().stream().mapToInt(Integer::intValue).sum();
        return received.values().stream()
                .flatMap(List::stream)
                .filter(each -> !each.isPending())
                .anyMatch(each -> each.status().verdict().expectedVotes() != all);
    }

    /**
     * Notes that the node is suspended or slow at some time, so that nothing can be said of how soon it notices
     * anything.
     */
    public void disturbed(final NodeId node) {
        disturbed.add(node);
    }

    boolean isDisturbed(final NodeId node) {
        return disturbed.contains(node);
    }

    /** Notes that the clock of the node has jumped. */
    public void clockJumped(final NodeId node, final long atNs) {
        clockJumps.computeIfAbsent(node, key -> new TreeSet<>()).add(atNs);
    }

    /** Whether the clock of one of {@code nodes} jumped in this time. */
    boolean hasClockJumped(final NodeSet nodes, final long fromNs, final long toNs) {
        for (final NodeId node : nodes) {
            final Long first = clockJumps
                    .getOrDefault(node, Collections.emptyNavigableSet())
                    .ceiling(fromNs);
            if (first != null && first <= toNs) {
                return true;
            }
        }
        return false;
    }

    /** Appends a notification of a subscriber on {@code process}. */
    public void received(final Trace.ProcessId process, final Reported what) {
        received.computeIfAbsent(process, key -> new ArrayList<>()).add(what);
    }

    /** Counts a change requested by an operator, which was made or refused. */
    public void changed(final boolean isMade) {
        if (isMade) {
            made++;
        } else {
            refused++;
        }
    }

    /** Number of changes by operators that were made. */
    public long made() {
        return made;
    }

    /** Number of changes by operators that were refused, or were not possible at that moment. */
    public long refused() {
        return refused;
    }

    /** When this process held the quorum lease. */
    public LeaseLog leasesOf(final Trace.ProcessId process) {
        return leases.computeIfAbsent(process, each -> new LeaseLog());
    }

    Set<Trace.ProcessId> processes() {
        return received.keySet();
    }

    List<Reported> reportedTo(final Trace.ProcessId process) {
        return received.getOrDefault(process, List.of());
    }

    /** Notes that a process has other timeouts than those configured, from {@code atNs} on. */
    public void timed(final Trace.ProcessId process, final long atNs, final long newTokenNs, final long leaseNs) {
        times.computeIfAbsent(process, each -> new TreeMap<>()).put(atNs, new Times(newTokenNs, leaseNs));
    }

    /** The timeouts of a process at {@code atNs}. */
    Times timesOf(final Trace.ProcessId process, final long atNs) {
        final TreeMap<Long, Times> changes = times.get(process);
        final Map.Entry<Long, Times> latest = changes == null ? null : changes.floorEntry(atNs);
        return latest == null ? new Times(tokenNs, tokenNs) : latest.getValue();
    }

    /** The longest token timeout that any process had. */
    long longestTokenNs() {
        return times.values().stream()
                .flatMap(changes -> changes.values().stream())
                .mapToLong(Times::tokenNs)
                .reduce(tokenNs, Math::max);
    }

    /** Rings that were quorate by a majority of the configured votes, whatever else changed. */
    Set<RingId> majorities() {
        return continuousMajorities.orElseGet(this::allMajorities);
    }

    private Set<RingId> allMajorities() {
        final Set<ClusterId> settled = received.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.isQuorate() && each.status().roster().isSettled())
                .map(each -> each.status().roster().cluster())
                .collect(Collectors.toSet());
        final Set<RingId> rings = new HashSet<>();
        received.values()
                .forEach(list -> list.forEach(each -> {
                    if (each.isQuorate()
                            && isMajority(each.status().explanation())
                            && !isOfNewcomers(each.status().roster(), settled)) {
                        rings.add(each.ringId());
                    }
                }));
        return rings;
    }

    /**
     * Added nodes that are a majority by themselves begin a cluster of their own, and give it up when they meet the one
     * that has grown. Only the operator, who starts them after the reload, puts their rings in an order with its rings.
     */
    private boolean isOfNewcomers(final AgreedRoster roster, final Set<ClusterId> settled) {
        return hasChangingRosters && roster.number() == 1 && !settled.isEmpty() && !settled.contains(roster.cluster());
    }

    /**
     * The rings on which only nodes that no earlier cluster has listed propose a cluster of their own. That happens if
     * an operator replaces most hosts while the cluster is stopped. Such nodes cannot know of the earlier rings.
     */
    Set<RingId> ringsOfUnlistedNodes() {
        if (!hasChangingRosters) {
            return Set.of();
        }
        final List<Reported> quorate = quorateReports();
        return quorate.stream()
                .filter(each -> isOfUnlistedNodes(each, quorate))
                .map(Reported::ringId)
                .collect(Collectors.toSet());
    }

    /**
     * The rings on which only added nodes continue a cluster that their hosts have run before. If these nodes have most
     * of the votes, they cannot tell that from the growth of their own cluster. Only the operator, who starts them
     * after the reload, puts their rings in an order with the earlier ones. Their leases must still not overlap.
     */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    Set<RingId> ringsOfReusedHosts() {
        if (!hasChangingRosters) {
            return Set.of();
        }
        final List<Reported> quorate = new ArrayList<>(quorateReports());
        quorate.sort(Comparator.comparingLong(Reported::atNs));
        final Set<RingId> rings = new HashSet<>();
        final Set<ClusterId> seen = new HashSet<>();
        AgreedRoster last = null;
        // Empty unless the present identity has followed another one, and has had quorum alone ever since.
        NodeSet oldNodes = NodeSet.EMPTY;
        for (final Reported report : quorate) {
            final AgreedRoster roster = report.status().roster();
            final boolean isNew = seen.add(roster.cluster());
            if (last != null && !last.cluster().equals(roster.cluster())) {
                oldNodes = isNew ? last.nodes() : NodeSet.EMPTY;
            }
            if (roster.isSettled()
                    && !oldNodes.isEmpty()
                    && oldNodes.and(report.status().members()).isEmpty()
                    && oldNodes.minus(roster.nodes()).isEmpty()) {
                rings.add(report.ringId());
            }
            last = roster;
        }
        return rings;
    }

    private List<Reported> quorateReports() {
        return received.values().stream()
                .flatMap(List::stream)
                .filter(Reported::isQuorate)
                .toList();
    }

    /**
     * The rings of nodes that an operator has given up afterwards. Only the operator's word puts them in an order with
     * the rings of the survivors.
     */
    Set<RingId> ringsOfNodesGivenUp() {
        final List<Reported> quorate = quorateReports();
        final List<Reported> ofSurvivors =
                quorate.stream().filter(each -> hasLoweredVotes(each.status())).toList();
        return quorate.stream()
                .filter(each -> ofSurvivors.stream()
                        .anyMatch(later -> each.atNs() < later.atNs()
                                && each.status()
                                        .members()
                                        .and(later.status().members())
                                        .isEmpty()))
                .map(Reported::ringId)
                .collect(Collectors.toSet());
    }

    private static boolean hasLoweredVotes(final QuorumStatus status) {
        return !status.modes().contains(QuorumStatus.Mode.LAST_MAN_STANDING)
                && status.verdict().expectedVotes()
                        < status.roster().votesOf(status.roster().nodes());
    }

    private static boolean isOfUnlistedNodes(final Reported report, final List<Reported> all) {
        final AgreedRoster roster = report.status().roster();
        if (roster.number() != 1 || roster.isSettled()) {
            return false;
        }
        final NodeSet listed = all.stream()
                .filter(each -> each.atNs() < report.atNs())
                .map(each -> each.status().roster())
                .filter(earlier -> !earlier.cluster().equals(roster.cluster()))
                .map(AgreedRoster::nodes)
                .reduce(NodeSet.EMPTY, NodeSet::plus);
        return !listed.isEmpty() && listed.and(report.status().members()).isEmpty();
    }

    /** Whether this explanation rules out that another ring has a majority. */
    boolean isMajority(final QuorumExplanation explanation) {
        if (hasChangingRosters) {
            // As below, the votes of a device do not count: it may choose two parts in turn.
            final long ofNodes = (long) explanation.totalVotes() - explanation.deviceVotes();
            return explanation.rule() == QuorumExplanation.Rule.MAJORITY
                    && (explanation.deviceVotes() == 0 || 2 * ofNodes > explanation.expectedVotes());
        }
        int votes = 0;
        for (final Map.Entry<NodeId, Integer> each : explanation.votes().entrySet()) {
            if (!each.getValue().equals(configuredVotes.get(each.getKey()))) {
                return false;
            }
            votes += each.getValue();
        }
        final int all =
                configuredVotes.values().stream().mapToInt(Integer::intValue).sum();
        return explanation.rule() == QuorumExplanation.Rule.MAJORITY && 2 * votes > all;
    }
}
