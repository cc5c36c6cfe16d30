/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.silence.core;

import io.totemic.protocol.Deadlines;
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

    private NodeSet known = NodeSet.EMPTY;

    /** The epochs of the known nodes, in the same order. They are compared after each pulse. */
    private long[] knownLives = {};

    /**
     * The result of the last look at all peers. Most pulses change nothing, and a look for each of them would make the
     * work of a node grow with the square of the number of nodes.
     */
    private Accusations current;

    private long currentUntilNs = LeaseTerm.PAST_NS;
    private long noSilenceBeforeNs = LeaseTerm.PAST_NS;

    Suspicions(final NodeId self) {
        this.self = self;
    }

    void configure(final long newTermNs) {
        if (newTermNs != termNs) {
            termNs = newTermNs;
            lookAgain();
        }
    }

    /** A ring is installed. */
    void onInstalled(final RegularConfiguration ring, final ToLongFunction<NodeId> lifeOf, final long nowNs) {
        members = ring.members();
        forgetRestarted(lifeOf);
        for (final NodeId node : members.minus(self)) {
            final boolean isNew = ring.joined().contains(node) || !peers.containsKey(node);
            final Peer peer = peers.computeIfAbsent(node, same -> new Peer(lifeOf.applyAsLong(node)));
            if (isNew) {
                trust(peer, nowNs);
                peer.stalls.pardon(nowNs);
            }
        }
        onPeersChanged();
    }

    /** The next process of a node has not been on a ring with this one. */
    void forgetRestarted(final ToLongFunction<NodeId> lifeOf) {
        for (int i = 0; i < knownLives.length; i++) {
            if (knownLives[i] != lifeOf.applyAsLong(known.get(i))) {
                peers.remove(known.get(i));
            }
        }
        if (peers.size() < knownLives.length) {
            onPeersChanged();
        }
    }

    void onEnded(final long life) {
        peers.values().removeIf(peer -> peer.life == life);
        onPeersChanged();
    }

    private void onPeersChanged() {
        known = NodeSet.copyOf(peers.keySet());
        knownLives = peers.values().stream().mapToLong(peer -> peer.life).toArray();
        lookAgain();
    }

    private void lookAgain() {
        currentUntilNs = LeaseTerm.PAST_NS;
        noSilenceBeforeNs = LeaseTerm.PAST_NS;
    }

    NodeSet known() {
        return known;
    }

    /** This node begins to ask, so no answer is missing yet. */
    void begin(final long nowNs) {
        peers.values().forEach(peer -> trust(peer, nowNs));
        lookAgain();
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
        lookAgain();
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
            lookAgain();
        }
        peer.heardNs = nowNs;
        if (isAnswer) {
            if (isMissingAnswers(peer, nowNs)) {
                peer.unsteadyNs = nowNs;
                lookAgain();
            }
            peer.answeredNs = nowNs;
        }
        if (peer.report == null || pulse.stampNs() >= peer.report.stampNs()) {
            if (!pulse.suspects().equals(suspectsOf(peer)) || isLate(peer.reportedNs, nowNs)) {
                lookAgain();
            }
            peer.report = pulse;
            peer.reportedNs = nowNs;
        }
    }

    /** Whom this node suspects. */
    Pulse.Suspects suspects(final long nowNs) {
        return accusations(nowNs).own();
    }

    /** What this node suspects, and the other members that are in touch with it, if they suspect anybody. */
    Accusations accusations(final long nowNs) {
        if (nowNs >= currentUntilNs) {
            current = look(nowNs);
            currentUntilNs = Deadlines.NONE;
            peers.values().forEach(peer -> currentUntilNs = Math.min(currentUntilNs, nextChangeNs(peer, nowNs)));
        }
        return current;
    }

    private Accusations look(final long nowNs) {
        final Pulse.Suspects own = new Pulse.Suspects(
                where(peer -> isLate(peer.answeredNs, nowNs)),
                where(peer -> nowNs - peer.answeredNs >= termNs),
                where(peer -> peer.stalls.isStalling(nowNs)));
        final TreeMap<NodeId, Pulse.Suspects> reports = new TreeMap<>();
        peers.forEach((node, peer) -> {
            if (!suspectsOf(peer).isEmpty()
                    && members.contains(node)
                    && !isLate(Math.min(peer.answeredNs, peer.reportedNs), nowNs)) {
                reports.put(node, peer.report.suspects());
            }
        });
        final NodeSet unsteady = where(peer -> isMissingAnswers(peer, nowNs) || peer.unsteadyNs > nowNs - termNs);
        return new Accusations(self, members, own, reports, unsteady);
    }

    /** When the passing of time alone may change what {@link #look} finds of this peer. */
    private long nextChangeNs(final Peer peer, final long nowNs) {
        final long[] changesNs = {
            peer.answeredNs + missingAfterNs() + 1,
            peer.answeredNs + lateAfterNs(),
            peer.answeredNs + termNs,
            peer.reportedNs + lateAfterNs(),
            peer.unsteadyNs + termNs,
            peer.stalls.nextExpiryNs()
        };
        long nextNs = Deadlines.NONE;
        for (final long changeNs : changesNs) {
            nextNs = changeNs > nowNs ? Math.min(nextNs, changeNs) : nextNs;
        }
        return nextNs;
    }

    /** When the next node becomes silent unless it answers; {@code latestNs} if none does so earlier. */
    long nextSilenceNs(final long nowNs, final long latestNs) {
        if (latestNs > noSilenceBeforeNs) {
            noSilenceBeforeNs = Deadlines.NONE;
            for (final Peer peer : peers.values()) {
                if (peer.answeredNs + termNs > nowNs) {
                    noSilenceBeforeNs = Math.min(noSilenceBeforeNs, peer.answeredNs + termNs);
                }
            }
        }
        return Math.min(latestNs, noSilenceBeforeNs);
    }

    private static Pulse.Suspects suspectsOf(final Peer peer) {
        return peer.report == null ? Pulse.Suspects.NONE : peer.report.suspects();
    }

    private boolean isMissingAnswers(final Peer peer, final long nowNs) {
        return nowNs - peer.answeredNs > missingAfterNs();
    }

    private long missingAfterNs() {
        return 2 * termNs / PULSES_IN_TERM;
    }

    private boolean isLate(final long sinceNs, final long nowNs) {
        return nowNs - sinceNs >= lateAfterNs();
    }

    private long lateAfterNs() {
        return termNs / PULSES_IN_TERM * LATE_PULSES;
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
