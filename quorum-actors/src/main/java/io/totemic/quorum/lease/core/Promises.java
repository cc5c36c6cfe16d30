/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.message.Pulse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * What this node has promised others: to contribute to no ring without them before some time. It promises with each
 * echo, and with each token of a ring that does not watch for silence.
 */
final class Promises {

    private static final class Promise {
        private long life;
        private boolean hasEnded;

        /** The node was on all rings to which this one has contributed from this sequence on. */
        private OptionalLong sinceRingSeq = OptionalLong.empty();

        private long untilNs = LeaseTerm.PAST_NS;

        /** When its holders of locks have stopped, if it is promised nothing more. */
        private long stoppedNs = LeaseTerm.PAST_NS;

        private long noticeNs;
    }

    private final TreeMap<NodeId, Promise> promises = new TreeMap<>();
    private final Deque<Long> endedLives = new ArrayDeque<>();
    private NodeSet peers = NodeSet.EMPTY;

    /** The promises to nodes that are not among the peers. */
    private List<Promise> absent = List.of();

    /** Whether holders on the other members may go on until their notice after the last token is over. */
    private boolean mayTokensCount;

    private boolean areTokensPromises;

    /** The last token of the ring that has ended arrived at this time. */
    void onLastToken(final long atNs, final LeaseSettings own) {
        if (mayTokensCount && atNs != LeaseTerm.PAST_NS) {
            for (final NodeId peer : peers) {
                final Promise promise = promises.get(peer);
                if (areTokensPromises) {
                    promise.untilNs = Math.max(promise.untilNs, atNs + own.consensusNs());
                }
                // The peer may have reloaded the same longer timers as this node, and not have said so yet.
                promise.stoppedNs = Math.max(promise.stoppedNs, atNs + Math.max(promise.noticeNs, own.noticeNs()));
            }
        }
        mayTokensCount = false;
    }

    /** A ring with these other members is installed. Returns those that have another process than before. */
    NodeSet onInstalled(final NodeSet newPeers, final ToLongFunction<NodeId> lifeOf) {
        peers = newPeers;
        NodeSet restarted = NodeSet.EMPTY;
        for (final NodeId peer : peers) {
            final long life = lifeOf.applyAsLong(peer);
            final Promise promise =
                    promises.compute(peer, (same, old) -> old == null || old.hasEnded ? new Promise() : old);
            if (promise.life != life) {
                restarted = restarted.plus(peer);
            }
            promise.life = life;
            promise.hasEnded = endedLives.contains(life);
        }
        findAbsent();
        return restarted;
    }

    private void findAbsent() {
        absent = promises.entrySet().stream()
                .filter(each -> !peers.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** When this node may contribute to the installed ring. */
    long keptNs() {
        return ofAbsent().mapToLong(promise -> promise.untilNs).reduce(LeaseTerm.PAST_NS, Math::max);
    }

    /** When the holders on all absent nodes have stopped. */
    long stoppedNs() {
        return ofAbsent().mapToLong(promise -> promise.stoppedNs).reduce(LeaseTerm.PAST_NS, Math::max);
    }

    private Stream<Promise> ofAbsent() {
        return absent.stream().filter(promise -> !promise.hasEnded);
    }

    /** This node has contributed to a ring, and has said whether its tokens are promises. */
    void onContributed(final long ringSeq, final boolean promisesByTokens, final long nowNs) {
        // Other members may act on the terms of the ring before this node learns them.
        mayTokensCount = true;
        areTokensPromises = promisesByTokens;
        promises.entrySet().removeIf(each -> !peers.contains(each.getKey()) && each.getValue().stoppedNs < nowNs);
        findAbsent();
        promises.forEach((node, promise) -> promise.sinceRingSeq =
                peers.contains(node) ? OptionalLong.of(promise.sinceRingSeq.orElse(ringSeq)) : OptionalLong.empty());
    }

    /** No member counts tokens. One that gets no echo has stopped by this time. */
    void onWatched(final long stoppedNs) {
        mayTokensCount = false;
        for (final NodeId peer : peers) {
            promises.get(peer).stoppedNs = Math.max(promises.get(peer).stoppedNs, stoppedNs);
        }
    }

    /** Holders on this node may act for so long after a token. */
    void onNotice(final NodeId node, final long noticeNs) {
        if (peers.contains(node)) {
            promises.get(node).noticeNs = noticeNs;
        }
    }

    /** Answers a question with a promise of at most {@code longestNs}, or with none. */
    Pulse.Echo echo(final Pulse pulse, final Pulse.Question question, final long longestNs, final long nowNs) {
        final Promise promise = promises.get(pulse.sender());
        final long termNs = Math.min(question.termNs(), longestNs);
        if (!isOfMember(pulse) || promise.sinceRingSeq.isEmpty() || termNs == 0) {
            return new Pulse.Echo(pulse.life(), pulse.stampNs(), 0, 0);
        }
        promise.untilNs = Math.max(promise.untilNs, nowNs + termNs);
        promise.stoppedNs = Math.max(promise.stoppedNs, nowNs + question.termNs() + question.marginNs());
        return new Pulse.Echo(pulse.life(), pulse.stampNs(), termNs, promise.sinceRingSeq.getAsLong());
    }

    /** Whether this pulse comes from a process that is on the installed ring. */
    boolean isOfMember(final Pulse pulse) {
        return peers.contains(pulse.sender()) && promises.get(pulse.sender()).life == pulse.life();
    }

    /** A process has ended, and so have the promises to it. */
    void onEnded(final long life, final boolean isHearsay) {
        if (endedLives.contains(life)) {
            // Every pulse repeats the last ends.
            return;
        }
        boolean isKnown = !isHearsay;
        for (final Promise promise : promises.values()) {
            isKnown |= promise.life == life && !promise.hasEnded;
            promise.hasEnded |= promise.life == life;
        }
        if (isKnown) {
            RareBranch.END_LEARNT_FROM_A_PEER.reachIf(isHearsay);
            if (endedLives.size() == Pulse.ENDED_MAX) {
                endedLives.removeFirst();
            }
            endedLives.addLast(life);
        }
    }

    /** Those of these nodes whose processes are not known to have ended. */
    NodeSet stillRunning(final NodeSet nodes, final ToLongFunction<NodeId> lifeOf) {
        return NodeSet.copyOf(nodes.asList().stream()
                .filter(node -> !endedLives.contains(lifeOf.applyAsLong(node)))
                .toList());
    }

    /** The processes that ended last, for members that have missed a last will. */
    List<Long> endedLives() {
        return List.copyOf(endedLives);
    }
}
