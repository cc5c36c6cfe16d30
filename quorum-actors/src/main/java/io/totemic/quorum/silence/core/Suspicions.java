/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.message.Pulse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Which nodes do not answer this one, and what the others report. A mistake here costs a change of the ring, never
 * safety.
 */
final class Suspicions {

    private static final int PULSES_IN_TERM = FailureDetector.PULSES_IN_TERM;

    /** Early enough for promises to have nearly ended when a node that still asks for them is excluded. */
    private static final int LATE_PULSES = 4;

    private static final class Peer {
        private final long life;
        private final Stalls stalls = new Stalls();
        private long answeredNs;
        private long unsteadyNs = LeaseTerm.PAST_NS;
        private long heardNs;
        private Pulse report;
        private long reportedNs;

        private Peer(final long life) {
            this.life = life;
        }
    }

    private final NodeId self;

    /** The processes that have been on a ring with this one. */
    private final TreeMap<NodeId, Peer> peers = new TreeMap<>();

    private NodeSet members = NodeSet.EMPTY;
    private long termNs;
    private long readmittingUntilNs = LeaseTerm.PAST_NS;

    /** Before this time nobody suspects anybody, so a pulse need not cause a look at all peers. */
    private long calmUntilNs = LeaseTerm.PAST_NS;

    Suspicions(final NodeId self) {
        this.self = self;
    }

    void configure(final long newTermNs) {
        if (newTermNs != termNs) {
            termNs = newTermNs;
            calmUntilNs = LeaseTerm.PAST_NS;
        }
    }

    /** A ring whose members all understand pulses is installed. */
    void onInstalled(final RegularConfiguration ring, final ToLongFunction<NodeId> lifeOf, final long nowNs) {
        members = ring.members();
        calmUntilNs = LeaseTerm.PAST_NS;
        forgetRestarted(lifeOf);
        for (final NodeId node : members.minus(self)) {
            final boolean isNew = ring.joined().contains(node) || !peers.containsKey(node);
            final Peer peer = peers.computeIfAbsent(node, same -> new Peer(lifeOf.applyAsLong(node)));
            if (isNew) {
                trust(peer, nowNs);
                peer.stalls.pardon();
            }
        }
    }

    /** The next process of a node may be of a build without pulses. */
    void forgetRestarted(final ToLongFunction<NodeId> lifeOf) {
        peers.entrySet().removeIf(each -> each.getValue().life != lifeOf.applyAsLong(each.getKey()));
    }

    void onEnded(final long life) {
        peers.values().removeIf(peer -> peer.life == life);
    }

    NodeSet known() {
        return NodeSet.copyOf(peers.keySet());
    }

    /** This node begins to ask, so no answer is missing yet. */
    void begin(final long nowNs) {
        peers.values().forEach(peer -> trust(peer, nowNs));
    }

    private static void trust(final Peer peer, final long nowNs) {
        peer.answeredNs = nowNs;
        peer.heardNs = nowNs;
        peer.report = null;
    }

    /** This node itself has stood still, which is not the fault of the others. */
    void onOwnPause(final long lateNs, final long nowNs) {
        for (final Peer peer : peers.values()) {
            peer.answeredNs = Math.min(nowNs, peer.answeredNs + lateNs);
            peer.heardNs = nowNs;
        }
    }

    void onPulse(final Pulse pulse, final boolean isAnswer, final boolean isWatching, final long nowNs) {
        final Peer peer = peers.get(pulse.sender());
        if (peer == null || peer.life != pulse.life()) {
            return;
        }
        // A member asks and answers. Of a node that only answers, one lost pulse must not count as a stall.
        final long ninthNs = termNs / PULSES_IN_TERM;
        final long gapMaxNs = members.contains(pulse.sender()) ? 2 * ninthNs : 5 * ninthNs / 2;
        if (isWatching && nowNs - peer.heardNs > gapMaxNs) {
            peer.stalls.onGap(nowNs - peer.heardNs, nowNs);
            calmUntilNs = LeaseTerm.PAST_NS;
        }
        peer.heardNs = nowNs;
        if (isAnswer) {
            if (isMissingAnswers(peer, nowNs)) {
                peer.unsteadyNs = nowNs;
            }
            peer.answeredNs = nowNs;
        }
        if (peer.report == null || pulse.stampNs() >= peer.report.stampNs()) {
            peer.report = pulse;
            peer.reportedNs = nowNs;
            if (isAccusing(peer)) {
                calmUntilNs = LeaseTerm.PAST_NS;
            }
        }
    }

    /** Whom this node suspects. */
    Pulse.Suspects suspects(final long nowNs) {
        if (isCalm(nowNs)) {
            return Pulse.Suspects.NONE;
        }
        return new Pulse.Suspects(
                where(peer -> isLate(peer.answeredNs, nowNs)),
                where(peer -> nowNs - peer.answeredNs >= termNs),
                where(peer -> peer.stalls.isStalling(nowNs)));
    }

    /** What the other members that are in touch with this node suspect, if they suspect anybody. */
    Accusations accusations(final long nowNs) {
        final TreeMap<NodeId, Pulse.Suspects> reports = new TreeMap<>();
        if (isCalm(nowNs)) {
            return new Accusations(self, members, Pulse.Suspects.NONE, reports, NodeSet.EMPTY);
        }
        peers.forEach((node, peer) -> {
            if (isAccusing(peer)
                    && members.contains(node)
                    && !isLate(Math.min(peer.answeredNs, peer.reportedNs), nowNs)) {
                reports.put(node, peer.report.suspects());
            }
        });
        final NodeSet unsteady = where(peer -> isMissingAnswers(peer, nowNs) || peer.unsteadyNs > nowNs - termNs);
        return new Accusations(self, members, suspects(nowNs), reports, unsteady);
    }

    /** When the next node becomes silent unless it answers. */
    long nextSilenceNs(final long nowNs) {
        long nextNs = Deadlines.NONE;
        for (final Peer peer : peers.values()) {
            if (peer.answeredNs + termNs > nowNs) {
                nextNs = Math.min(nextNs, peer.answeredNs + termNs);
            }
        }
        return nextNs;
    }

    /** The nodes outside the ring that would stop it again. */
    NodeSet keptOut(final Accusations now, final long nowNs, final Effects<SilenceEffect> out) {
        final NodeSet absent = known().minus(members);
        if (nowNs < readmittingUntilNs) {
            return absent.and(now.byAnybody(Pulse.Suspects::late));
        }
        for (final NodeId node : absent) {
            final long holdNs = peers.get(node).stalls.onAbsent(nowNs);
            if (holdNs > 0) {
                out.add(new SilenceEffect.Banned(node, holdNs));
            }
        }
        return absent.and(now.byAnybody(Pulse.Suspects::late).plus(now.byAnybody(Pulse.Suspects::stalling)));
    }

    /** Absent nodes are needed, even if they stall. */
    void readmit(final long nowNs) {
        readmittingUntilNs = nowNs + Stalls.WINDOW_NS;
        peers.values().forEach(peer -> peer.stalls.pardon());
    }

    boolean isReadmitting(final long nowNs) {
        return nowNs < readmittingUntilNs;
    }

    private boolean isCalm(final long nowNs) {
        if (nowNs >= calmUntilNs) {
            long untilNs = Deadlines.NONE;
            for (final Peer peer : peers.values()) {
                if (isAccusing(peer) || peer.stalls.isStalling(nowNs) || peer.unsteadyNs > nowNs - termNs) {
                    return false;
                }
                untilNs = Math.min(untilNs, peer.answeredNs + 2 * termNs / PULSES_IN_TERM);
            }
            calmUntilNs = untilNs;
        }
        return nowNs < calmUntilNs;
    }

    private static boolean isAccusing(final Peer peer) {
        return peer.report != null && !peer.report.suspects().isEmpty();
    }

    private boolean isMissingAnswers(final Peer peer, final long nowNs) {
        return nowNs - peer.answeredNs > 2 * termNs / PULSES_IN_TERM;
    }

    private boolean isLate(final long sinceNs, final long nowNs) {
        return nowNs - sinceNs >= termNs / PULSES_IN_TERM * LATE_PULSES;
    }

    private NodeSet where(final Predicate<Peer> condition) {
        final List<NodeId> found = new ArrayList<>();
        for (final Map.Entry<NodeId, Peer> each : peers.entrySet()) {
            if (condition.test(each.getValue())) {
                found.add(each.getKey());
            }
        }
        return NodeSet.copyOf(found);
    }
}
