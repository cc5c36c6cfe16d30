/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which members are excluded, which absent nodes stay out, and for how long. The membership protocol, the
 * pulses of {@code totemic.silence} and the {@link HealthCheck} only report what they find.
 *
 * <pre>
 * finding            found by     a member is excluded            an absent node returns        or at once if needed
 * missing link       membership   by the consensus timeout        when all hear each other      no
 * lost too often     membership   by the consensus timeout        after a wait, see BackOff     yes
 * silent             pulses       at once                         when it answers               no
 * stalls             pulses       at once                         after a ban                   yes
 * silent             beacons      when the ring is STALLED        at once                       -
 * late, lossy        beacons      when the ring is STOPPED; with  when it is fit; if it was     yes
 *                                 silence, when it is DISTURBED   lossy, only after a ban
 * a stream is lost,  beacons      when the ring is DISTURBED      when it is fit                no
 *   a disk hangs
 * data is lost, but  beacons      when the ring is DISTURBED      after a ban                   yes
 *   beacons pass
 * ends rings         beacons      if a majority remains           after a ban                   yes
 * </pre>
 *
 * <p>With {@code totemic.exclude_sick: no}, only the first two rows apply. A mistake here costs a change of the ring,
 * never safety. Not thread-safe. Source: {@code docs/decisions/0127-exclusion-is-the-last-resort.md}.
 */
public final class Exclusions {

    /** How badly the ring fares, in ascending order. */
    enum Harm {
        /** The ring serves. */
        NONE,
        /** Messages have been late, the ring has no majority, or a healthy node is outside. */
        DISTURBED,
        /** The ring has made no progress for a third of the deadline. */
        STALLED,
        /** The ring has made no progress for as long as a node that answers nothing would get. */
        STOPPED
    }

    /** For how long a late or lossy node, or one that ends rings, is tolerated once the ring has needed it. */
    private static final long NEEDED_NS = 60_000_000_000L;

    /** The same for a node that stalls. Each of its pauses stops the ring, so it is not borne for long. */
    private static final long STALLS_NEEDED_NS = 10_000_000_000L;

    /** A failed return of a sick node costs several deadlines. With a shorter ban, the ring would hardly serve. */
    private static final int BAN_DEADLINES = 10;

    private static final long BAN_NS_MIN = 10_000_000_000L;

    /** The causes of a ban that beacons may not see. A node that was lost too often waits as {@code SILENT}. */
    private static final Set<Symptom> UNSEEN = Set.of(Symptom.DATA_LOST, Symptom.ENDS_RINGS, Symptom.LOSSY);

    private final NodeId self;
    private final TreeMap<NodeId, Absence> absences = new TreeMap<>();
    private final BackOff backOff = new BackOff();
    private boolean excludesSick = true;
    private HealthTimers timers;
    private RingOutline ring;
    private PulseFindings pulses = PulseFindings.NONE;
    private SortedMap<NodeId, Symptom> unfit = new TreeMap<>();

    /** The nodes that stall and are banned for it, as of the last {@link #onTime}. */
    private NodeSet stalling = NodeSet.EMPTY;

    /** The absent nodes that were excluded as sick, or lost from a ring that had long stood still. */
    private NodeSet dropped = NodeSet.EMPTY;

    private NodeSet needed = NodeSet.EMPTY;
    private long neededUntilNs = PeerHealth.NEVER_NS;
    private long stallsNeededUntilNs = PeerHealth.NEVER_NS;

    /** The decisions of a node that starts. */
    public Exclusions(final NodeId self) {
        this.self = self;
    }

    /** Sets the nodelist, and whether a node may be left out for being sick. */
    public void onSettings(final NodeSet configured, final boolean newExcludesSick) {
        absences.keySet().removeIf(node -> !configured.contains(node));
        excludesSick = newExcludesSick;
    }

    void onTimers(final HealthTimers changed) {
        timers = changed;
    }

    /** What the membership protocol knows of the times that it has lost this node. */
    public Absence absenceOf(final NodeId node) {
        return absences.computeIfAbsent(node, same -> new Absence());
    }

    /**
     * This node was a candidate but did not become a member.
     *
     * @param isHeard whether it was heard but could not join
     * @return how long it has to wait for that, in ns; 0 if it can join again at once, or is banned anyway
     */
    public long onLost(final NodeId node, final boolean isHeard, final long consensusNs, final long nowNs) {
        final boolean isBanned = backOff.causeOf(node, nowNs)
                .filter(cause -> cause != Symptom.SILENT)
                .isPresent();
        final long holdNs = absenceOf(node).strike(nowNs) && !isBanned
                ? backOff.begin(new SickNode(node, Symptom.SILENT), consensusNs, Absence.HOLD_MAX_NS, nowNs)
                : 0;
        absenceOf(node).excluded(isHeard, holdNs);
        return holdNs;
    }

    private long ban(final SickNode culprit, final long nowNs) {
        return backOff.begin(
                culprit, Math.max(BAN_NS_MIN, BAN_DEADLINES * timers.deadlineNs()), BackOff.LONGEST_NS, nowNs);
    }

    /** The membership protocol has made a step. The ring has been standing still for {@code stalledNs}. */
    void onRing(final RingOutline next, final long stalledNs, final long nowNs) {
        if (ring != null && !next.members().equals(ring.members())) {
            final NodeSet joined = next.members().minus(ring.members());
            backOff.lift((node, _) -> joined.contains(node), nowNs);
            // With other nodes back, the ring may do without those that it needed.
            needed = joined.isSubsetOf(needed) ? needed : NodeSet.EMPTY;
            dropped = (stalledNs >= timers.deadlineNs() ? dropped.plus(ring.members()) : dropped).minus(next.members());
        }
        ring = next;
    }

    /** The pulses show something new about the absent nodes. */
    public void onPulses(final PulseFindings findings) {
        pulses = findings;
    }

    /** Whether to exclude a member of which the pulses show that it stalls again and again. */
    public boolean excludesStalling(final long nowNs) {
        return nowNs >= stallsNeededUntilNs;
    }

    /** Bans the absent nodes that stall. Returns when to call this again. */
    public long onTime(final long nowNs, final Effects<HealthEffect> out) {
        if (stalling.isEmpty() && pulses.stalling().isEmpty()) {
            return Deadlines.NONE;
        }
        // A process that has ended takes its habits with it.
        backOff.lift(
                (node, cause) -> cause == Symptom.STALLS && !pulses.watched().contains(node), nowNs);
        if (!excludesStalling(nowNs)) {
            stalling = NodeSet.EMPTY;
            return stallsNeededUntilNs;
        }
        final NodeSet banned =
                NodeSet.copyOf(backOff.inForce(Set.of(Symptom.STALLS), nowNs).keySet());
        for (final NodeId node : pulses.stalling().minus(banned).minus(ring.members())) {
            RareBranch.STALLING_NODE_BANNED.reach();
            final SickNode culprit = new SickNode(node, Symptom.STALLS);
            out.add(new HealthEffect.Banned(
                    culprit,
                    stalling.contains(node) ? backOff.renew(culprit, BAN_NS_MIN, nowNs) : ban(culprit, nowNs)));
        }
        stalling = NodeSet.copyOf(backOff.inForce(Set.of(Symptom.STALLS), nowNs).keySet());
        return backOff.nextEndNs(nowNs);
    }

    /** Those of the nodes that the beacons show to be sick which are to be excluded from a ring that fares so. */
    SortedMap<NodeId, Symptom> toExclude(final SortedMap<NodeId, Symptom> found, final Harm harm, final long nowNs) {
        final TreeMap<NodeId, Symptom> culprits = new TreeMap<>(found);
        culprits.entrySet()
                .removeIf(each -> !excludesSick
                        || each.getKey().equals(self)
                        || !ring.candidates().contains(each.getKey())
                        || harm.compareTo(harmNeededFor(each.getValue())) < 0
                        || isNeeded(each.getKey(), each.getValue(), nowNs));
        if (!ring.isMajority(ring.members().and(ring.candidates()).minus(NodeSet.copyOf(culprits.keySet())))) {
            // Rings that keep ending are better than a ring without a majority.
            culprits.values().removeIf(symptom -> symptom == Symptom.ENDS_RINGS);
        }
        return culprits;
    }

    private Harm harmNeededFor(final Symptom symptom) {
        return switch (symptom) {
            case ENDS_RINGS -> Harm.NONE;
            case SILENT -> Harm.STALLED;
            case LATE, LOSSY -> timers.hasSilence() ? Harm.DISTURBED : Harm.STOPPED;
            default -> Harm.DISTURBED;
        };
    }

    /**
     * A member is being excluded. It is banned if its beacons show no fault, since they would let it return. Those of a
     * lossy member would do so too, by chance.
     */
    void onExcluded(final SickNode culprit, final boolean isUnseen, final long nowNs, final Effects<HealthEffect> out) {
        dropped = dropped.plus(culprit.node());
        if (culprit.symptom() == Symptom.LOSSY || (isUnseen && UNSEEN.contains(culprit.symptom()))) {
            out.add(new HealthEffect.Banned(culprit, ban(culprit, nowNs)));
        }
    }

    /**
     * Replaces what the beacons show.
     *
     * @param found the nodes that would hold up a ring
     * @param excluded the members that are just being excluded
     */
    void onUnfit(final SortedMap<NodeId, Symptom> found, final NodeSet excluded, final long nowNs) {
        final NodeSet staying =
                ring.members().and(ring.candidates()).minus(excluded).plus(self);
        unfit = new TreeMap<>(found);
        unfit.entrySet()
                .removeIf(each -> !excludesSick
                        || staying.contains(each.getKey())
                        || each.getValue() == Symptom.SILENT
                        || isNeeded(each.getKey(), each.getValue(), nowNs)
                        || isGivenAChance(each.getKey(), each.getValue()));
    }

    /** A node that starts while its port is busy must be able to join, just as a member stays. */
    private boolean isGivenAChance(final NodeId node, final Symptom symptom) {
        return harmNeededFor(symptom) == Harm.STOPPED
                && !dropped.contains(node)
                && !ring.members().contains(node);
    }

    /** The ring stands still for this long, which does not count towards a ban. */
    void onStandstill(final long lengthNs, final long nowNs) {
        backOff.prolong(UNSEEN, lengthNs, nowNs);
    }

    /** A node without fault is outside the ring, so the ring does not depend on sick nodes. */
    void onHealthyNodeOutside() {
        needed = NodeSet.EMPTY;
    }

    /**
     * Absent nodes are needed. Those that are only late, lossy or banned may return; the others would stop the ring.
     *
     * @return the nodes that were waiting because they were lost too often
     */
    public List<NodeId> readmit(final long nowNs) {
        RareBranch.BANNED_NODES_READMITTED.reachIf(!stalling.isEmpty());
        stalling = NodeSet.EMPTY;
        stallsNeededUntilNs = nowNs + STALLS_NEEDED_NS;
        // A member that is just being excluded is not meant: the caller has not yet tried to do without it.
        final NodeSet members = ring == null ? NodeSet.EMPTY : ring.members();
        final NodeSet absent = unfit().minus(members);
        if (!absent.isEmpty()) {
            needed = needed.plus(absent);
            neededUntilNs = nowNs + NEEDED_NS;
        }
        final List<NodeId> waiting =
                List.copyOf(backOff.inForce(Set.of(Symptom.SILENT), nowNs).keySet());
        backOff.lift((node, cause) -> !members.contains(node) || !UNSEEN.contains(cause), nowNs);
        return waiting;
    }

    private boolean isNeeded(final NodeId node, final Symptom symptom, final long nowNs) {
        return Evidence.isTolerable(symptom) && needed.contains(node) && nowNs < neededUntilNs;
    }

    /** Whether the calls of this node are ignored. */
    public boolean isOut(final NodeId node, final long nowNs) {
        return absenceOf(node).isQuarantined() || isBarred(node, nowNs);
    }

    /** Whether this node stays out even if all nodes hear each other. */
    public boolean isBarred(final NodeId node, final long nowNs) {
        return backOff.causeOf(node, nowNs).equals(Optional.of(Symptom.SILENT))
                || pulses.unready().contains(node)
                || stalling.contains(node)
                || unfit.containsKey(node);
    }

    /** The nodes that stay out for what the beacons show. */
    public NodeSet unfit() {
        return NodeSet.copyOf(unfit.keySet());
    }

    /** The nodes that are banned because they stall again and again. */
    public NodeSet stalling() {
        return stalling;
    }

    /** Whether a node may be left out for being sick. */
    public boolean excludesSick() {
        return excludesSick;
    }

    /** The nodes that are banned for a fault that beacons cannot see. */
    SortedMap<NodeId, Symptom> banned(final long nowNs) {
        return backOff.inForce(UNSEEN, nowNs);
    }
}
