/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.message.Beacon;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the nodes that hold up the ring, and tells {@link Exclusions} of them until they are fit again.
 *
 * <pre>
 * state        while                                                             beacons ask for
 * QUIET        none of the following holds                                       no beacons
 * ANSWERING    a witness asks                                                    nothing
 * WITNESSING   a node that guards or examines asks, or a member has just fallen  answers
 *              silent
 * GUARDING     this node is sick, or knows a sick one outside the ring           witnesses
 * EXAMINING    the ring has made no progress for a third of the deadline         witnesses
 * </pre>
 *
 * <p>{@link PeerHealth} has the deadlines for each peer, and {@link Evidence} the rules of who is to blame. Each input
 * is followed by {@link #onTime}. Not thread-safe. Source: {@code
 * docs/decisions/0088-members-are-judged-by-progress.md}.
 */
public final class HealthCheck {

    /** The rows of the table. */
    enum State {
        QUIET,
        ANSWERING,
        WITNESSING,
        GUARDING,
        EXAMINING
    }

    private static final long INTERVAL_MIN_NS = 10_000_000L;
    private static final long PHASES_APART_NS = 1_000_000L;

    private final NodeId self;
    private final TreeMap<NodeId, PeerHealth> peers = new TreeMap<>();
    private final OwnHealth own = new OwnHealth();
    private final Exclusions exclusions;
    private final Probations probations = new Probations();
    private HealthTimers timers;
    private RingOutline ring;
    private State state = State.QUIET;
    private long stalledSinceNs = Deadlines.NONE;
    private long answerUntilNs = PeerHealth.NEVER_NS;
    private long witnessUntilNs = PeerHealth.NEVER_NS;
    private long beaconNs;
    private int beaconsSent;
    private NodeSet suspected = NodeSet.EMPTY;
    private long suspectedSinceNs;
    private NodeSet witnesses = NodeSet.EMPTY;

    /** The peers whose last beacon is older than the end of the last stall. */
    private NodeSet outdated = NodeSet.EMPTY;

    private List<SickNode> sickNodes = List.of();

    /** The health check of a node that starts. */
    public HealthCheck(
            final NodeId self, final HealthTimers timers, final RingOutline ring, final Exclusions exclusions) {
        this.self = self;
        this.exclusions = exclusions;
        this.timers = timers;
        this.ring = ring;
        exclusions.onTimers(timers);
        exclusions.onRing(ring, 0, 0);
    }

    /** The timeouts have changed. */
    public void onTimers(final HealthTimers changed) {
        timers = changed;
        exclusions.onTimers(changed);
    }

    /** The membership protocol has made a step. */
    public void onRing(final RingOutline next, final long nowNs) {
        if (!next.members().equals(ring.members())) {
            own.onOtherMembers();
            final NodeSet joined = next.members().minus(ring.members());
            probations.end(joined::contains);
        }
        exclusions.onRing(next, stalledNs(nowNs), nowNs);
        ring = next;
        own.onDisk(next.isWaitingForDisk(), nowNs);
    }

    /** The ring has made no progress since {@code sinceNs}. */
    public void onStalled(final long sinceNs) {
        stalledSinceNs = Math.min(stalledSinceNs, sinceNs);
    }

    /**
     * This node has been missing the message after {@code aru} since this time; {@code Deadlines.NONE} if it misses
     * none.
     */
    public void onMissingData(final long sinceNs, final int aru) {
        own.onMissingData(sinceNs, aru);
    }

    /** The ring is synchronised, and its messages are being delivered. */
    public void onProgress() {
        outdated = NodeSet.copyOf(peers.keySet());
        stalledSinceNs = Deadlines.NONE;
        own.onMissingData(Deadlines.NONE, 0);
    }

    /** This node ends its ring, because it misses the token or its lease has run out. */
    public void onEndingRing(final long nowNs) {
        final boolean doAllAnswer = ring.members().minus(self).asList().stream()
                .allMatch(node -> peers.containsKey(node) && peers.get(node).isTimely(timers.roundTripNs(), nowNs));
        if (doAllAnswer && ring.members().size() > 1) {
            own.onRingEnded(timers, nowNs);
        }
    }

    /**
     * A member sends no heartbeats. The ring may do without it before it stalls, so only beacons can show whether the
     * member is down, or has only lost the stream that carries the heartbeats.
     */
    public void onSilentMember(final long nowNs) {
        if (mayAsk()) {
            witnessUntilNs = Math.max(witnessUntilNs, nowNs + 2 * timers.deadlineNs());
        }
    }

    /** A beacon has arrived. */
    public void onBeacon(final Beacon beacon, final long nowNs) {
        if (ring.peers().contains(beacon.sender())) {
            peer(beacon.sender(), nowNs).onBeacon(beacon, self, timers, nowNs);
            outdated = outdated.minus(beacon.sender());
            if (beacon.request() == Beacon.Request.ANSWER) {
                answerUntilNs = nowNs + timers.recentNs();
            } else if (beacon.request() == Beacon.Request.WITNESS) {
                witnessUntilNs = nowNs + timers.deadlineNs();
            }
        }
    }

    /** Does what is due. Returns when to call this again. */
    public long onTime(final long nowNs, final Effects<HealthEffect> out) {
        final State next = stateAt(nowNs);
        if (next == State.QUIET) {
            // The last beacons of other nodes still arrive. The next examination must not count silence from them.
            peers.clear();
            if (state != State.QUIET) {
                state = next;
                suspected = NodeSet.EMPTY;
                sickNodes = List.of();
                exclusions.onUnfit(new TreeMap<>(), NodeSet.EMPTY, nowNs);
                nameWitnesses(NodeSet.EMPTY, out);
            }
            return Math.min(examinationNs(), mayAsk() ? own.diskDeadlineNs(timers) : Deadlines.NONE);
        }
        if (state == State.QUIET) {
            beaconNs = nowNs + phaseNs();
        }
        state = next;
        if (state == State.EXAMINING) {
            // A sick node may let the ring move now and then, and is found only if the evidence is kept meanwhile.
            witnessUntilNs = nowNs + timers.deadlineNs();
        }
        if (nowNs >= beaconNs) {
            if (state == State.ANSWERING || nowNs - beaconNs > timers.intervalNs()) {
                // The others owe no answers to a node that does not ask, or that has stood still itself.
                peers.values().forEach(peer -> peer.excuse(nowNs));
            }
            beaconNs = nowNs + intervalNs(nowNs);
            if (state == State.EXAMINING) {
                exclusions.onStandstill(beaconNs - nowNs, nowNs);
            }
            peers.keySet().removeIf(node -> !ring.peers().contains(node));
            ring.peers().forEach(node -> peer(node, nowNs));
            judge(nowNs, out);
        }
        return beaconNs;
    }

    /** All nodes answer the same beacon. If they kept in step, a full port would always drop those of the same node. */
    private long phaseNs() {
        final long lower = ring.peers().asList().stream()
                .filter(node -> node.compareTo(self) < 0)
                .count();
        return lower * PHASES_APART_NS % INTERVAL_MIN_NS;
    }

    /** A node with shorter timers would take the usual interval of this one for loss. */
    private long intervalNs(final long nowNs) {
        return peers.values().stream()
                .filter(peer -> peer.isHeard(timers.deadlineNs(), nowNs))
                .mapToLong(peer -> Math.max(INTERVAL_MIN_NS, peer.wantedIntervalNs()))
                .reduce(timers.intervalNs(), Math::min);
    }

    private State stateAt(final long nowNs) {
        if (nowNs >= examinationNs()) {
            return State.EXAMINING;
        }
        if (!probations.isEmpty()
                || !exclusions.banned(nowNs).isEmpty()
                || (mayAsk() && own.symptom(timers, nowNs).isPresent())) {
            return State.GUARDING;
        }
        if (nowNs < witnessUntilNs) {
            return State.WITNESSING;
        }
        return nowNs < answerUntilNs ? State.ANSWERING : State.QUIET;
    }

    private long examinationNs() {
        return stalledSinceNs == Deadlines.NONE
                        || !mayAsk()
                        || ring.candidates().size() < 2
                ? Deadlines.NONE
                : stalledSinceNs + timers.roundTripNs();
    }

    /** Before its first ring a node has no promises, so it leaves exclusions to the consensus timeout. */
    private boolean mayAsk() {
        return !ring.members().isEmpty();
    }

    private void judge(final long nowNs, final Effects<HealthEffect> out) {
        final Evidence evidence = collect(nowNs);
        send(evidence, nowNs, out);
        if (evidence.isHealthyNodeOutside()) {
            exclusions.onHealthyNodeOutside();
        }
        final SortedMap<NodeId, Symptom> clear = evidence.ofMajority();
        clear.putAll(evidence.confessed());
        final SortedMap<NodeId, Symptom> culprits = culprits(evidence, clear, nowNs);
        if (!culprits.isEmpty()) {
            out.add(new HealthEffect.Exclude(listOf(culprits)));
            culprits.forEach((node, symptom) ->
                    exclusions.onExcluded(new SickNode(node, symptom), evidence.isUnseen(node), nowNs, out));
        }
        final SortedMap<NodeId, Symptom> unfit = unfit(evidence, clear, nowNs);
        exclusions.onUnfit(unfit, NodeSet.copyOf(culprits.keySet()), nowNs);
        sickNodes = listOf(toName(evidence, clear, unfit, nowNs));
        final boolean isOverdue =
                exclusions.excludesSick() && state == State.EXAMINING && nowNs - stalledSinceNs >= timers.deadlineNs();
        nameWitnesses(isOverdue ? evidence.witnesses() : NodeSet.EMPTY, out);
    }

    /** The nodes that would hold up a ring. */
    private SortedMap<NodeId, Symptom> unfit(
            final Evidence evidence, final SortedMap<NodeId, Symptom> clear, final long nowNs) {
        final TreeMap<NodeId, Symptom> unfit = new TreeMap<>(evidence.ofRing());
        if (!ring.isMajority(ring.members())) {
            // A minority needs every node that answers at all.
            unfit.values().removeIf(Evidence::isTolerable);
        }
        clear.forEach((node, symptom) -> {
            // Only the ring that such a node disturbs can judge whether it can do without it.
            if (symptom != Symptom.ENDS_RINGS) {
                unfit.put(node, symptom);
            }
        });
        unfit.putAll(exclusions.banned(nowNs));
        evidence.confessions().forEach((node, symptom) -> {
            if (symptom == Symptom.RING_NOT_STORED) {
                unfit.put(node, symptom);
            }
        });
        return unfit;
    }

    /** Whom to name to the operator. */
    private SortedMap<NodeId, Symptom> toName(
            final Evidence evidence,
            final SortedMap<NodeId, Symptom> clear,
            final SortedMap<NodeId, Symptom> unfit,
            final long nowNs) {
        final Optional<Symptom> accusation = accusationOfSelf(nowNs);
        final TreeMap<NodeId, Symptom> sick = new TreeMap<>();
        if (accusation.isPresent()) {
            // What this node finds wrong with the others is its own fault, then.
            sick.put(self, accusation.get());
        } else {
            sick.putAll(clear);
            sick.putAll(evidence.ownFaults());
            if (ring.isMajority(ring.members()) || evidence.reports().size() == 1) {
                // A minority that has a witness would only be guessing which end of a path is at fault.
                exclusions.unfit().forEach(node -> sick.put(node, unfit.get(node)));
            }
            if (sick.isEmpty() && !exclusions.excludesSick() && stalledNs(nowNs) >= timers.lastResortNs()) {
                // Otherwise it is the ban that names a node whose beacons show no fault.
                sick.putAll(evidence.likelyCauses());
            }
        }
        sick.values().removeIf(symptom -> symptom == Symptom.SILENT);
        return sick;
    }

    private SortedMap<NodeId, Symptom> culprits(
            final Evidence evidence, final SortedMap<NodeId, Symptom> clear, final long nowNs) {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>(clear);
        // Others may miss a node because they lack a link to it. That alone is no reason to give up a member.
        found.entrySet()
                .removeIf(each -> !mayAsk()
                        || (each.getValue() == Symptom.SILENT && !evidence.own().containsKey(each.getKey())));
        if (state != State.EXAMINING) {
            // The ring may have moved on just because the disk has finished its write.
            found.entrySet()
                    .removeIf(each -> each.getValue() == Symptom.RING_NOT_STORED && outdated.contains(each.getKey()));
        }
        final Exclusions.Harm harm = harm(evidence, nowNs);
        final SortedMap<NodeId, Symptom> culprits = exclusions.toExclude(found, harm, nowNs);
        final SortedMap<NodeId, Symptom> guess =
                state == State.EXAMINING && culprits.isEmpty() ? bestGuess(evidence, harm, nowNs) : new TreeMap<>();
        if (!NodeSet.copyOf(guess.keySet()).equals(suspected)) {
            suspected = NodeSet.copyOf(guess.keySet());
            suspectedSinceNs = nowNs;
        }
        // A node that is joining waits in any case. If it acted before the members, they would give it up instead.
        final boolean isProven = ring.isMajority(ring.members()) && evidence.isSenderOfMissingData(suspected);
        if (isProven || nowNs - suspectedSinceNs >= timers.roundTripNs()) {
            culprits.putAll(guess);
        }
        return culprits;
    }

    private Exclusions.Harm harm(final Evidence evidence, final long nowNs) {
        if (state == State.EXAMINING) {
            return stalledNs(nowNs) >= timers.patienceNs() ? Exclusions.Harm.STOPPED : Exclusions.Harm.STALLED;
        }
        // A steady flow of late messages keeps the aru moving, and yet delays every delivery.
        return own.hasMissedDataLately(timers, nowNs)
                        || !ring.isMajority(ring.members())
                        || evidence.isHealthyNodeOutside()
                ? Exclusions.Harm.DISTURBED
                : Exclusions.Harm.NONE;
    }

    private long stalledNs(final long nowNs) {
        return stalledSinceNs == Deadlines.NONE ? 0 : nowNs - stalledSinceNs;
    }

    /** Whom to blame if no majority blames anybody. The longer the ring has stood still, the less proof is needed. */
    private SortedMap<NodeId, Symptom> bestGuess(
            final Evidence evidence, final Exclusions.Harm harm, final long nowNs) {
        SortedMap<NodeId, Symptom> guess = exclusions.toExclude(evidence.suspected(), harm, nowNs);
        if (guess.isEmpty() && stalledNs(nowNs) >= timers.deadlineNs()) {
            guess = exclusions.toExclude(evidence.unready(), harm, nowNs);
        }
        return guess.isEmpty() && stalledNs(nowNs) >= timers.lastResortNs()
                ? exclusions.toExclude(evidence.lastResort(), harm, nowNs)
                : guess;
    }

    private Evidence collect(final long nowNs) {
        final TreeMap<NodeId, Symptom> found = new TreeMap<>(exclusions.banned(nowNs));
        final TreeMap<NodeId, SortedMap<NodeId, Symptom>> reports = new TreeMap<>();
        final TreeMap<NodeId, Symptom> confessions = new TreeMap<>();
        probations.end(node -> !peers.containsKey(node));
        peers.forEach((node, peer) -> {
            observe(node, peer, nowNs).ifPresent(symptom -> found.put(node, symptom));
            final TreeMap<NodeId, Symptom> report = new TreeMap<>();
            peer.report().forEach(finding -> report.put(finding.node(), finding.symptom()));
            final Symptom confession = report.remove(node);
            if (confession != null && peer.isHeard(timers.recentNs(), nowNs)) {
                confessions.put(node, confession);
            }
            if (peer.isFit(timers, nowNs)) {
                reports.put(node, report);
            }
        });
        own.symptom(timers, nowNs).ifPresent(symptom -> confessions.put(self, symptom));
        reports.put(self, found);
        final TreeMap<NodeId, Integer> stuckAt = new TreeMap<>();
        confessions.forEach((node, symptom) -> {
            if (symptom == Symptom.DATA_LOST) {
                stuckAt.put(
                        node, node.equals(self) ? own.aru() : peers.get(node).aru());
            }
        });
        return new Evidence(self, ring, reports, confessions, stuckAt, this::isWorseEnd);
    }

    /** Both ends report a dead stream. If only one reports lost data, it has banned the other and keeps it out. */
    private boolean isWorseEnd(final NodeId one, final NodeId other) {
        final boolean isAccused = peers.get(other).finds(one, Symptom.DATA_LOST);
        final boolean isOneSided = isAccused != peers.get(one).finds(other, Symptom.DATA_LOST);
        final boolean hearsWorse =
                peers.get(one).missedFrom(other) > 2 * peers.get(other).missedFrom(one);
        return isOneSided ? isAccused : hearsWorse;
    }

    /** What this node itself finds wrong with a peer. */
    private Optional<Symptom> observe(final NodeId node, final PeerHealth peer, final long nowNs) {
        final Optional<Symptom> symptom = peer.symptom(timers, nowNs)
                .or(() -> loss(peer, nowNs))
                .or(() -> isFarEndOfALatePath(node, peer, nowNs) ? Optional.of(Symptom.LATE) : Optional.empty());
        if (!ring.members().contains(node) || !ring.candidates().contains(node)) {
            symptom.ifPresent(each -> probations.begin(node, each, nowNs));
        }
        return probations.review(node, peer, timers, nowNs).or(() -> symptom);
    }

    /**
     * If the round trip of a candidate is near the limit, chance decides which of its paths pass it. The healthy end of
     * such a path must not get the blame, so the candidate then counts as late here too.
     */
    private boolean isFarEndOfALatePath(final NodeId node, final PeerHealth peer, final long nowNs) {
        final long roundTripNs = peer.roundTripNs(timers, nowNs);
        return ring.candidates().contains(node)
                && roundTripNs >= timers.almostLateNs()
                && peers.entrySet().stream()
                        .filter(other -> other.getValue().isFit(timers, nowNs))
                        .filter(other -> 2 * other.getValue().roundTripNs(timers, nowNs) < roundTripNs)
                        .anyMatch(other -> peer.finds(other.getKey(), Symptom.LATE)
                                || other.getValue().finds(node, Symptom.LATE));
    }

    /** Loss is the fault of a peer only if this node reaches a majority without loss. */
    private Optional<Symptom> loss(final PeerHealth peer, final long nowNs) {
        if (peer.gaps(timers, nowNs) < Gaps.LOSSY) {
            return Optional.empty();
        }
        final NodeSet clean = NodeSet.copyOf(peers.keySet().stream()
                .filter(node ->
                        peers.get(node).isFit(timers, nowNs) && peers.get(node).gaps(timers, nowNs) == 0)
                .toList());
        return ring.isMajority(clean.plus(self)) ? Optional.of(Symptom.LOSSY) : Optional.empty();
    }

    /** What a majority says of this node. Its reports count even if they are late, which may be this node's fault. */
    private Optional<Symptom> accusationOfSelf(final long nowNs) {
        final TreeMap<NodeId, Symptom> accusers = new TreeMap<>();
        peers.forEach((node, peer) -> peer.report().stream()
                .filter(finding -> finding.node().equals(self) && peer.isHeard(timers.deadlineNs(), nowNs))
                .forEach(finding -> accusers.put(node, finding.symptom())));
        return ring.isMajority(NodeSet.copyOf(accusers.keySet()))
                ? Optional.of(accusers.firstEntry().getValue())
                : Optional.empty();
    }

    private void send(final Evidence evidence, final long nowNs, final Effects<HealthEffect> out) {
        final TreeMap<NodeId, Symptom> said = new TreeMap<>(evidence.own());
        own.symptom(timers, nowNs).ifPresent(symptom -> said.put(self, symptom));
        beaconsSent++;
        for (final Beacon.Channel channel : Beacon.Channel.values()) {
            final List<Beacon.Receipt> receipts = peers.values().stream()
                    .flatMap(peer -> peer.receipt(channel, timers, nowNs).stream())
                    .toList();
            out.add(new HealthEffect.Send(
                    ring.peers(),
                    new Beacon(
                            self,
                            channel,
                            beaconsSent,
                            PeerHealth.stampOf(nowNs),
                            request(),
                            (int) (timers.intervalNs() / PeerHealth.NS_PER_MS),
                            own.aru(),
                            receipts,
                            listOf(said))));
        }
    }

    private Beacon.Request request() {
        return switch (state) {
            case QUIET, ANSWERING -> Beacon.Request.NOTHING;
            case WITNESSING -> Beacon.Request.ANSWER;
            case GUARDING, EXAMINING -> Beacon.Request.WITNESS;
        };
    }

    private void nameWitnesses(final NodeSet nodes, final Effects<HealthEffect> out) {
        if (!nodes.equals(witnesses)) {
            witnesses = nodes;
            out.add(new HealthEffect.Witnesses(nodes));
        }
    }

    private PeerHealth peer(final NodeId node, final long nowNs) {
        return peers.computeIfAbsent(node, same -> new PeerHealth(node, nowNs));
    }

    private static List<SickNode> listOf(final SortedMap<NodeId, Symptom> symptoms) {
        return symptoms.entrySet().stream()
                .map(each -> new SickNode(each.getKey(), each.getValue()))
                .toList();
    }

    /** The nodes that are known to be sick, in ascending order. May include this node. */
    public List<SickNode> sickNodes() {
        return sickNodes;
    }

    State state() {
        return state;
    }
}
