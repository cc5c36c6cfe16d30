/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import io.totemic.membership.health.core.Exclusions;
import io.totemic.protocol.LinkFault;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.PeerStatus;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.Hearing;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks which nodes this node hears and with which ring its own could merge, and reports lost nodes to {@link
 * Exclusions}. A <em>caller</em> is a node outside the ring whose JOINs, merge detects or messages reach this node.
 *
 * <p>Differs from Corosync: a node that was heard while the ring was formed, but is not a member, could not join
 * because a link is missing. If it were admitted whenever it calls, the ring would break again and again. It is
 * therefore quarantined, and meanwhile all nodes concerned report which nodes they hear. Two rings merge when every
 * member of both hears every other member. A ring without quorum need not stay whole: see {@link Yielding}.
 */
final class Connectivity {

    /** Number of intervals for which received frames and reports remain valid. */
    private static final int FRESH_INTERVALS = 5;

    /** Number of successive intervals after which a suspected link is reported as faulty. */
    private static final int FAULT_INTERVALS = 2 * FRESH_INTERVALS;

    /**
     * Number of intervals without a sign of life after which a quarantined node is no longer a reason to ask for
     * reports.
     */
    private static final int ASKING_INTERVALS = 10;

    /**
     * Number of intervals for which a ring continues although not all of its members hear a caller. After a partition
     * heals, a host may take a second to reach another one, because it repeats ARP requests only once a second.
     */
    private static final int PATIENCE_INTERVALS = 8;

    /** Another ring and its members. */
    record Partner(RingId ringId, NodeSet members) {}

    private final NodeId self;
    private final Exclusions exclusions;
    private final PeerLevels levels;
    private long intervalNs;
    private long consensusNs;
    private final SortedMap<NodeId, Peer> peers = new TreeMap<>();
    private final SortedMap<LinkFault, Integer> suspects = new TreeMap<>();
    private long gatherBeganNs;
    private Partner partner;
    private NodeSet announcedHeard = NodeSet.EMPTY;

    /** The members of the previous ring if this node has been alone since, and the sequence of that ring. */
    private NodeSet lost = NodeSet.EMPTY;

    private long lostRingSeq;

    private final Yielding yielding;

    /** Whether this node would leave its ring for a majority. */
    private boolean isYielding;

    private int ringSize;

    /** The nodes that this one has heard, but has left out of the majority that it has chosen. */
    private NodeSet leftOut = NodeSet.EMPTY;

    Connectivity(final MembershipSettings settings, final Exclusions exclusions, final PeerLevels levels) {
        this.levels = levels;
        this.exclusions = exclusions;
        self = settings.self();
        yielding = new Yielding(self);
        configure(settings);
    }

    /** Applies new settings, and forgets what is known of nodes that are no longer configured. */
    void configure(final MembershipSettings settings) {
        exclusions.onSettings(settings.configured(), settings.excludesSick());
        intervalNs = settings.mergeNs();
        consensusNs = settings.consensusNs();
        for (final NodeId node : settings.configured().minus(self)) {
            peers.computeIfAbsent(node, Peer::new);
        }
        if (peers.keySet().removeIf(node -> !settings.configured().contains(node))) {
            suspects.clear();
        }
    }

    /** A JOIN or merge detect arrived directly from {@code from}. */
    void heard(final NodeId from, final long nowNs) {
        if (peers.containsKey(from)) {
            peers.get(from).heard(nowNs);
        }
    }

    /** A data frame of {@code from} arrived, possibly retransmitted by another node. */
    void shown(final NodeId from, final long nowNs) {
        if (peers.containsKey(from)) {
            peers.get(from).sign(nowNs);
        }
    }

    /** A merge detect arrived, which may report the nodes that its sender hears. */
    void received(final MergeDetect message, final long nowNs) {
        heard(message.sender(), nowNs);
        if (message.hearing() != null && peers.containsKey(message.sender())) {
            peers.get(message.sender()).received(message, nowNs);
        }
    }

    /** {@code from} has announced that it leaves. */
    void left(final NodeId from) {
        if (peers.containsKey(from)) {
            exclusions.absenceOf(from).left();
        }
    }

    /** This node leaves OPERATIONAL or has just started. */
    void gatherBegins(final long nowNs) {
        gatherBeganNs = nowNs;
        suspects.clear();
    }

    /** Whether each of {@code nodes} was heard since GATHER began. */
    boolean areHeard(final NodeSet nodes) {
        for (final NodeId node : nodes) {
            if (!node.equals(self)
                    && !(peers.containsKey(node) && peers.get(node).isHeardSince(gatherBeganNs))) {
                return false;
            }
        }
        return true;
    }

    /**
     * A ring was installed.
     *
     * @param members its members
     * @param before members of the previous ring
     * @param candidates nodes that were considered for it
     * @param leavers nodes that announced that they leave
     * @return nodes that are quarantined for a time because they were lost too often, and for how long in ns
     */
    SortedMap<NodeId, Long> installed(
            final NodeSet members,
            final NodeSet before,
            final NodeSet candidates,
            final NodeSet leavers,
            final long nowNs) {
        partner = null;
        announcedHeard = NodeSet.EMPTY;
        peers.values().forEach(Peer::forgetCalls);
        ringSize = members.size();
        isYielding = false;
        yielding.onInstalled(isMajority(ringSize));
        final SortedMap<NodeId, Long> waiting = new TreeMap<>();
        for (final Peer peer : peers.values()) {
            final NodeId node = peer.node();
            final boolean isHeard =
                    leftOut.contains(node) || (candidates.contains(node) && peer.hasShownSince(gatherBeganNs));
            if (members.contains(node)) {
                exclusions.absenceOf(node).included(nowNs);
            } else if (leavers.contains(node) || levels.refused().contains(node)) {
                // Its next call is that of a new run.
                exclusions.absenceOf(node).left();
            } else if (isHeard || before.contains(node)) {
                final long holdNs = exclusions.onLost(node, isHeard, consensusNs, nowNs);
                if (holdNs > 0) {
                    waiting.put(node, holdNs);
                }
            }
        }
        leftOut = NodeSet.EMPTY;
        return waiting;
    }

    private boolean isMajority(final int nodes) {
        return 2 * nodes > peers.size() + 1;
    }

    /** Says whether the current ring is known to have no quorum. */
    void onQuorum(final boolean isLacking) {
        isYielding = isLacking && !isMajority(ringSize);
        if (!isYielding) {
            yielding.withdraw();
        }
    }

    /** The majority that this node has announced; empty if there is none. */
    NodeSet choice() {
        return yielding.announced();
    }

    /** Whether all members of the {@link #choice} have announced it. */
    boolean isChoiceAgreed(final long nowNs) {
        return yielding.isAgreed(offers(nowNs));
    }

    /** This node leaves its ring for its {@link #choice}. */
    void onYielding(final long nowNs) {
        leftOut = heardNow(nowNs).minus(choice());
        yielding.onAttempt();
    }

    private SortedMap<NodeId, Hearing.Offer> offers(final long nowNs) {
        final SortedMap<NodeId, Hearing.Offer> offers = new TreeMap<>();
        for (final Peer peer : peers.values()) {
            final Hearing hearing = freshOf(peer, nowNs);
            if (hearing != null && hearing.offer() != null) {
                offers.put(peer.node(), hearing.offer());
            }
        }
        return offers;
    }

    /** Whether calls of {@code node} are ignored: as far as known it cannot join, or it was lost too often. */
    boolean isQuarantined(final NodeId node, final long nowNs) {
        return peers.containsKey(node) && exclusions.isOut(node, nowNs);
    }

    /** Whether {@code node} is kept out for a reason other than a missing link. */
    boolean isWaiting(final NodeId node, final long nowNs) {
        return peers.containsKey(node) && exclusions.isBarred(node, nowNs);
    }

    /**
     * Whether to keep the ring although {@code caller} calls: not all members hear it and the members of its ring yet,
     * and it has been calling only for a short time. If the ring were broken up now, the next one would have to wait
     * for them.
     */
    boolean isTooSoon(final NodeId caller, final NodeSet members, final long nowNs) {
        final long callingNs = peers.get(caller).called(freshNs(), intervalNs, nowNs);
        return callingNs < PATIENCE_INTERVALS * intervalNs && !isHeardByAll(caller, members, nowNs);
    }

    void putOff(final Join join, final long nowNs) {
        peers.get(join.sender()).putOff(join, nowNs);
    }

    /** JOINs deferred since {@code sinceNs}, at most one for each sender. */
    List<Join> putOffSince(final long sinceNs) {
        return peers.values().stream()
                .map(peer -> peer.putOffSince(sinceNs))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether this node hears {@code caller} but has not reported it to the other members yet. */
    boolean isNewToOthers(final NodeId caller, final long nowNs) {
        return !announcedHeard.contains(caller) && heardNow(nowNs).contains(caller);
    }

    /** A caller that all members hear now; null if there is none. */
    NodeId callerHeardByAll(final NodeSet members, final long nowNs) {
        for (final Peer peer : peers.values()) {
            if (peer.isCalling(freshNs(), nowNs)
                    && !isQuarantined(peer.node(), nowNs)
                    && isHeardByAll(peer.node(), members, nowNs)) {
                return peer.node();
            }
        }
        return null;
    }

    private boolean isHeardByAll(final NodeId caller, final NodeSet members, final long nowNs) {
        final Hearing ofCaller = freshOf(peers.get(caller), nowNs);
        final NodeSet callers = ofCaller == null
                ? NodeSet.of(caller)
                : ofCaller.members().plus(caller).minus(members);
        if (!callers.isSubsetOf(heardNow(nowNs))) {
            return false;
        }
        for (final NodeId member : members.minus(self)) {
            final Hearing hearing = freshOf(peers.get(member), nowNs);
            if (hearing == null || !callers.isSubsetOf(hearing.heard())) {
                return false;
            }
        }
        return true;
    }

    /** Whether {@code node} is a member of the ring with which this ring wants to merge. */
    boolean isWanted(final NodeId node) {
        return partner != null && partner.members().contains(node);
    }

    /** This node is about to go from one ring to the next. */
    void onRingChange(final RingId previous, final NodeSet before, final NodeSet members) {
        lost = members.size() == 1 ? before.minus(self) : NodeSet.EMPTY;
        lostRingSeq = previous.seq();
    }

    /**
     * Whether the nodes that this one has just lost have ended a later ring to admit it again. Quarantine can be
     * one-sided: a node that was paused hears the JOINs that excluded it, but was not heard itself. If it ignored the
     * others, they would wait in GATHER. It follows only once, so that rings still settle while links are missing.
     */
    boolean isInvitation(final Join join, final long nowNs) {
        return lost.contains(join.sender())
                && RingId.isYounger(join.ringSeq(), lostRingSeq)
                && !isWaiting(join.sender(), nowNs)
                && join.procList().minus(join.failedList()).contains(self);
    }

    /** Counts an ignored call. */
    void ignored(final NodeId node) {
        peers.get(node).ignored();
    }

    /** Whether there is a caller or a quarantined node. Nodes then need each other's reports. */
    boolean isAsking(final long nowNs) {
        // Only representatives announce their rings, and only beside larger rings can a majority be without one.
        if (isYielding && ringSize > 2) {
            return true;
        }
        for (final Peer peer : peers.values()) {
            if (peer.isCalling(freshNs(), nowNs)
                    || (exclusions.absenceOf(peer.node()).isQuarantined()
                            && peer.hasShownSince(nowNs - ASKING_INTERVALS * intervalNs))) {
                return true;
            }
        }
        return false;
    }

    /** Whether this node must report which nodes it hears: it needs reports itself, or another node asks for them. */
    boolean isTelling(final long nowNs) {
        for (final Peer peer : peers.values()) {
            final Hearing hearing = freshOf(peer, nowNs);
            if (hearing != null && hearing.isAsking()) {
                return true;
            }
        }
        return isAsking(nowNs);
    }

    /** Looks for a ring to merge with and returns the report of this node as a member of {@code ringId}. */
    Hearing hearing(final RingId ringId, final NodeSet members, final long nowNs) {
        announcedHeard = heardNow(nowNs);
        final NodeSet welcome = NodeSet.copyOf(announcedHeard.asList().stream()
                .filter(node -> !isWaiting(node, nowNs))
                .toList());
        final Hearing.Offer offer = isYielding ? yielding.offer(welcome, offers(nowNs), peers.size() + 1) : null;
        partner = choice().isEmpty() ? partnerOf(ringId, members, nowNs) : null;
        return new Hearing(members, announcedHeard, partner == null ? null : partner.ringId(), isAsking(nowNs), offer);
    }

    /** The ring with which all members of both rings want to merge now; null if there is none. */
    Partner agreedPartner(final RingId ringId, final NodeSet members, final long nowNs) {
        if (partner == null) {
            return null;
        }
        return allWant(partner.ringId(), members.minus(self), nowNs) && allWant(ringId, partner.members(), nowNs)
                ? partner
                : null;
    }

    private boolean allWant(final RingId wanted, final NodeSet nodes, final long nowNs) {
        for (final NodeId node : nodes) {
            final Hearing hearing = freshOf(peers.get(node), nowNs);
            if (hearing == null || !wanted.equals(hearing.wanted())) {
                return false;
            }
        }
        return true;
    }

    /**
     * The best ring that is fully connected with this one. All members find the same ring. For at least one pair of
     * rings, each is the best for the other: the largest union wins, then the lowest representative.
     */
    private Partner partnerOf(final RingId ringId, final NodeSet members, final long nowNs) {
        Partner best = null;
        for (final Peer peer : peers.values()) {
            final Hearing hearing = freshOf(peer, nowNs);
            // Consider each ring only once, by the report of its representative.
            if (hearing != null
                    && !peer.reportedRing().equals(ringId)
                    && peer.reportedRing().representative().equals(peer.node())
                    && hearing.members().and(members).isEmpty()
                    && (best == null
                            || hearing.members().size() > best.members().size())
                    && isFullyConnected(ringId, members, peer.reportedRing(), hearing.members(), nowNs)) {
                best = new Partner(peer.reportedRing(), hearing.members());
            }
        }
        return best;
    }

    private boolean isFullyConnected(
            final RingId ringId,
            final NodeSet members,
            final RingId otherRing,
            final NodeSet others,
            final long nowNs) {
        final NodeSet union = members.plus(others);
        for (final NodeId node : union.minus(self)) {
            final Peer peer = peers.get(node);
            final Hearing hearing = peer == null ? null : freshOf(peer, nowNs);
            final boolean isOther = others.contains(node);
            if (hearing == null
                    || !peer.reportedRing().equals(isOther ? otherRing : ringId)
                    || !hearing.members().equals(isOther ? others : members)
                    || !union.minus(node).isSubsetOf(hearing.heard())
                    || (isOther && isWaiting(node, nowNs))) {
                return false;
            }
        }
        return true;
    }

    /** Links that have just been suspected for long enough to be reported as faulty. */
    List<LinkFault> newFaults(final long nowNs) {
        final SortedMap<NodeId, NodeSet> heardBy = new TreeMap<>();
        heardBy.put(self, heardNow(nowNs));
        for (final Peer peer : peers.values()) {
            final Hearing hearing = freshOf(peer, nowNs);
            if (hearing != null) {
                heardBy.put(peer.node(), hearing.heard());
            }
        }
        final SortedSet<LinkFault> found = new TreeSet<>();
        // It is no fault of a link that this node does not listen to a node that is too old.
        for (final NodeId from : NodeSet.copyOf(peers.keySet()).minus(levels.refused())) {
            final NodeId witness = witnessOf(from, heardBy);
            for (final Map.Entry<NodeId, NodeSet> to : heardBy.entrySet()) {
                if (witness != null
                        && !to.getKey().equals(from)
                        && !to.getValue().contains(from)) {
                    found.add(new LinkFault(from, to.getKey(), witness));
                }
            }
        }
        suspects.keySet().retainAll(found);
        final List<LinkFault> sure = new ArrayList<>();
        for (final LinkFault fault : found) {
            if (suspects.merge(fault, 1, Integer::sum) == FAULT_INTERVALS) {
                sure.add(fault);
            }
        }
        return sure;
    }

    private NodeId witnessOf(final NodeId from, final SortedMap<NodeId, NodeSet> heardBy) {
        for (final Map.Entry<NodeId, NodeSet> each : heardBy.entrySet()) {
            if (each.getValue().contains(from)) {
                return each.getKey();
            }
        }
        return null;
    }

    /** Links that are reported as faulty. */
    List<LinkFault> faults() {
        final List<LinkFault> sure = new ArrayList<>();
        suspects.forEach((fault, intervals) -> {
            if (intervals >= FAULT_INTERVALS) {
                sure.add(fault);
            }
        });
        return Collections.unmodifiableList(sure);
    }

    List<PeerStatus> status() {
        return peers.values().stream()
                .map(peer -> peer.status(exclusions.absenceOf(peer.node())))
                .toList();
    }

    private NodeSet heardNow(final long nowNs) {
        final List<NodeId> heard = new ArrayList<>();
        for (final Peer peer : peers.values()) {
            if (peer.isHeardSince(nowNs - freshNs())) {
                heard.add(peer.node());
            }
        }
        return NodeSet.copyOf(heard);
    }

    private Hearing freshOf(final Peer peer, final long nowNs) {
        return peer.reportedSince(nowNs - freshNs());
    }

    private long freshNs() {
        return FRESH_INTERVALS * intervalNs;
    }
}
