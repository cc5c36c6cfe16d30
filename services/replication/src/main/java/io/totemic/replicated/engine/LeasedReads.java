/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.protocol.Effects;
import io.totemic.protocol.QuorumLease;
import io.totemic.protocol.ReadFence;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.replicated.engine.ReplicaSignal.CallRead;
import io.totemic.replicated.engine.ReplicaSignal.Fenced;
import io.totemic.replicated.engine.ReplicaSignal.LeasesDue;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Round;
import java.time.Duration;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Serves linearizable reads without a message. Whatever any node has answered on this ring was a safe message, so it
 * has arrived here: a read waits at a fence until that is applied. The lease shows that no later ring has answered
 * anything. If any of this cannot be shown, the read is ordered.
 *
 * <p>Source: {@code docs/decisions/0079-leased-reads.md}.
 */
record LeasedReads<S, C, R>(
        ActorRef<Command<S, C, R>> self,
        TimerScheduler<Command<S, C, R>> timers,
        ByteGroup group,
        QuorumLease lease,
        Replica core,
        Admission<S, C, R> admission) {

    void read(final CallRead<S, C, R> call) {
        if (!call.isOrdered() && core.allowsLeasedReads() && !admission.isRefusing()) {
            group.port().fence(fence -> self.tell(new Fenced<>(call, fence)));
        } else {
            readInOrder(call);
        }
    }

    /** The replica has handled all events before the fence. */
    void onFenced(final Fenced<S, C, R> fenced) {
        final ReadFence fence = fenced.fence().orElse(null);
        if (fence != null && core.allowsLeasedReads() && fence.ringId().equals(core.ring()) && isLeased(fence)) {
            admission.readHere(
                    answer -> fenced.call().client().accept(answer, () -> fence.isCurrent() && isLeased(fence)));
        } else {
            readInOrder(fenced.call());
        }
    }

    private boolean isLeased(final ReadFence fence) {
        return lease.isPromisedOn(fence.ringId());
    }

    private void readInOrder(final CallRead<S, C, R> call) {
        if (call.followsSeries()) {
            admission.readAfterSeries(call::answerOnce);
        } else {
            admission.read(call::answerOnce);
        }
    }

    /** A node that was restarted has forgotten its promises, on which an absent one may still serve reads. */
    void awaitEarlierLeases(final Round round, final Effects<ReplicaEffect> out) {
        final Duration wait = lease.untilStart();
        if (wait.isZero()) {
            core.onEarlierLeasesOver(round, out);
        } else {
            timers.startSingleTimer(new LeasesDue<>(round), wait);
        }
    }
}
