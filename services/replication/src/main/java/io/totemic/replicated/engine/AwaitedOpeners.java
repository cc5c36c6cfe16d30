/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.TotemicNode;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.ReplicatedStateMachine.Command;
import io.totemic.spi.Keeping;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;

/**
 * Watches the nodes that run without a replica of a state which needs them. An application opens the state with its
 * next release, so a replica that waits for one counts as ready. A daemon needs an operator. Part of the actor of the
 * replica.
 */
final class AwaitedOpeners<S, C, R> {

    /** Longer than a keeper needs to follow. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** A node that has just started has most often opened its states after this time. */
    private static final Duration OPENED_WITHIN = Duration.ofSeconds(5);

    private final ActorRef<Command<S, C, R>> self;
    private final TimerScheduler<Command<S, C, R>> timers;
    private final TotemicNode node;
    private final boolean isOfApplication;
    private final boolean needsAllNodes;
    private NodeSet keepers = NodeSet.EMPTY;
    private NodeSet voters = NodeSet.EMPTY;
    private boolean isLooking;
    private boolean isTiming;
    private boolean isOverdue;

    AwaitedOpeners(
            final ActorRef<Command<S, C, R>> self,
            final TimerScheduler<Command<S, C, R>> timers,
            final TotemicNode node,
            final String group,
            final int replicas) {
        this.self = self;
        this.timers = timers;
        this.node = node;
        isOfApplication = !group.startsWith("totemic.");
        needsAllNodes = replicas == 0;
    }

    /** Keeps looking as long as the state waits for any nodes to open it. */
    void onAwaited(final NodeSet awaited) {
        if (!awaited.isEmpty() && !isLooking) {
            timers.startTimerWithFixedDelay(new ReplicaSignal.DaemonsDue<>(), INTERVAL);
        } else if (awaited.isEmpty() && isLooking) {
            timers.cancel(new ReplicaSignal.DaemonsDue<>());
        }
        isLooking = !awaited.isEmpty();
    }

    /** Whether a state has been waiting for so long that the other nodes are not about to open or store it. */
    boolean areOverdue(final boolean isWaiting) {
        if (isWaiting && !isTiming) {
            timers.startSingleTimer(new ReplicaSignal.OpenersOverdue<>(), OPENED_WITHIN);
        } else if (!isWaiting && isTiming) {
            timers.cancel(new ReplicaSignal.OpenersOverdue<>());
        }
        isTiming = isWaiting;
        isOverdue &= isWaiting;
        return isOverdue;
    }

    boolean isOfApplication() {
        return isOfApplication;
    }

    void onOverdue() {
        isOverdue = true;
    }

    /** A daemon that has left may return with another setting. */
    void retain(final NodeSet awaited) {
        keepers = keepers.and(awaited);
        voters = voters.and(awaited);
    }

    void look() {
        NodeServices.of(node)
                .groups(Set.of(Keeping.KEEPERS, Keeping.VOTERS))
                .thenAccept(groups -> self.tell(new ReplicaSignal.DaemonsFound<>(
                        Keeping.nodesIn(Keeping.KEEPERS, groups), Keeping.nodesIn(Keeping.VOTERS, groups))));
    }

    void onFound(final ReplicaSignal.DaemonsFound<S, C, R> found) {
        keepers = found.keepers();
        voters = found.voters();
    }

    /** Why it is of no use to wait for these nodes, and the remedy; empty if they may yet open the state. */
    Optional<String> obstacleAmong(final NodeSet awaited) {
        final NodeSet daemons = awaited.and(keepers.plus(voters));
        if (daemons.isEmpty() || (!needsAllNodes && !daemons.equals(awaited))) {
            return Optional.empty();
        }
        if (isOfApplication) {
            return Optional.of(Reasons.NEW + "the daemon on " + Reasons.named(daemons)
                    + " never will, because even a keeper cannot run the state machine of an application."
                    + " Run the application there, or use a map");
        }
        return Optional.of(Reasons.NEW
                + (daemons.and(voters).isEmpty()
                        ? "the keeper on " + Reasons.named(daemons)
                                + " has not; totemic data list says why on that node"
                        : "the daemon on " + Reasons.named(daemons.and(voters))
                                + " only votes. Set keep: yes in section totemic of its file, and restart it"));
    }
}
