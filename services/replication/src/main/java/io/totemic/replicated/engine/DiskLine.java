/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Effects;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.DiskReports;
import io.totemic.replicated.Usage;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Round;
import io.totemic.replicated.engine.core.Rounds;
import io.totemic.replicated.engine.core.Version;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A replica's use of the {@link DiskReports} of its node: it reports its own syncs, and collects those of all disks for
 * the current round. It wakes the replica only if enough disks are beyond what is confirmed. The core then decides.
 */
final class DiskLine {

    /** The marks of one round. Safe from any thread. */
    private final class Tally implements DiskReports.Listener {
        private final Round round;
        private final Map<NodeId, Long> indexes = new TreeMap<>();
        private long confirmedIndex;
        private int leastDisks;
        private boolean hasNews;
        private boolean isWoken;

        private Tally(final Round round) {
            this.round = round;
        }

        @Override
        public void onStored(final NodeId node, final long index) {
            onStored(node, index, false);
        }

        private void onStored(final NodeId node, final long index, final boolean mustWake) {
            synchronized (this) {
                final Long before = indexes.get(node);
                if (before != null && before >= index) {
                    return;
                }
                indexes.put(node, index);
                hasNews = true;
                // The first mark of a disk can complete a change of nodes, or allow the life to be noted.
                if (isWoken || !(mustWake || before == null || mayConfirm())) {
                    return;
                }
                isWoken = true;
            }
            wake.run();
        }

        private boolean mayConfirm() {
            int beyond = 0;
            for (final long index : indexes.values()) {
                beyond += index > confirmedIndex ? 1 : 0;
            }
            return beyond >= leastDisks;
        }

        /** Null if there are no news. */
        private synchronized Map<NodeId, Long> take() {
            final Map<NodeId, Long> news = hasNews ? new TreeMap<>(indexes) : null;
            hasNews = false;
            isWoken = false;
            return news;
        }

        private synchronized void onStep(final Rounds rounds) {
            confirmedIndex = rounds.confirmedIndex();
            leastDisks = rounds.leastDisks();
        }
    }

    private final NodeId self;
    private final DiskReports marks;
    private final Replica core;
    private final boolean mayAllWait;
    private final Runnable wake;

    /** Null between rounds. */
    private Tally tally;

    private Runnable stopListening = () -> {};

    /** {@code wake} must lead to {@link #passOn}. */
    DiskLine(final NodeId self, final DiskReports marks, final Replica core, final Usage usage, final Runnable wake) {
        this.self = self;
        this.marks = marks;
        this.core = core;
        this.wake = wake;
        mayAllWait = usage == Usage.GENERAL;
    }

    /** Called before the effects of each step. No disk has an entry of a round before this replica has reported. */
    void follow() {
        final Round round = core.rounds().round();
        if (!Objects.equals(round, tally == null ? null : tally.round)) {
            close();
            if (round != null) {
                tally = new Tally(round);
                stopListening = marks.listen(core.ring(), keyOf(round), tally);
            }
        }
        if (tally != null) {
            tally.onStep(core.rounds());
        }
    }

    void passOn(final Effects<ReplicaEffect> out) {
        final Map<NodeId, Long> news = tally == null ? null : tally.take();
        if (news != null) {
            core.onStored(tally.round, news, out);
        }
    }

    /** What any thread runs when the disk of this node has this version. */
    Runnable reportOf(final Version version) {
        follow();
        if (!core.rounds().counts(version)) {
            return () -> {};
        }
        if (!core.level().sharesOneLog()) {
            return reportInOrder(tally, version);
        }
        final RingId ring = core.ring();
        final DiskReceipt.Mark mark = new DiskReceipt.Mark(keyOf(tally.round), version.index());
        final NodeSet waiters = core.rounds().diskWaiters(mayAllWait);
        return () -> marks.onStored(ring, mark, waiters);
    }

    @MixedWith(Level.V0_6)
    private Runnable reportInOrder(final Tally ofRound, final Version version) {
        return () -> ofRound.onStored(self, version.index(), true);
    }

    static DiskReceipt.Round keyOf(final Round round) {
        return new DiskReceipt.Round(round.opener().node(), round.opener().number(), round.number());
    }

    void close() {
        stopListening.run();
        stopListening = () -> {};
        tally = null;
    }
}
