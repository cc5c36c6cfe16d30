/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.QuorumVerdict;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent.CurrentClusterState;
import org.slf4j.Logger;

/**
 * Keeps a node that was outside the ring with quorum from removing others. The Split Brain Resolver acts on either
 * answer of its lease: it removes those that it did not reach, or those that it did. On a node that was starved or cut
 * off, either can be the healthy majority. Such a node leaves the cluster instead of being answered (decision 0052).
 *
 * <p>Safe from any thread.
 */
final class ResolverGuard {

    private static final String RESOLVER = "pekko.cluster.split-brain-resolver";
    private static final Logger LOG = NodeLoggers.get("totemic.PEKKO");

    private final ActorSystem system;
    private final PekkoNode shared;
    private final String presenceKey;
    private final long stableAfterNs;

    /** Until then a decision of the resolver rests on what this node has seen from outside. */
    private volatile long distrustedUntilNs = System.nanoTime();

    /** Whether this is the lease of the resolver. */
    static boolean guards(final ActorSystem system, final String leaseName) {
        final String configured = system.settings()
                .config()
                .getString(RESOLVER + ".lease-majority.lease-name")
                .strip();
        return leaseName.equals(configured.isEmpty() ? system.name() + "-pekko-sbr" : configured);
    }

    ResolverGuard(final ActorSystem system, final PekkoNode shared, final String owner) {
        this.system = system;
        this.shared = shared;
        presenceKey = "totemic.presence/" + owner;
        stableAfterNs = system.settings()
                .config()
                .getDuration(RESOLVER + ".stable-after")
                .toNanos();
        holdPresence();
    }

    /** A lock that nobody else wants is lost when this node learns that others have continued without it. */
    private void holdPresence() {
        shared.locks().acquire(presenceKey, Mode.SHARED, null).thenAccept(attempt -> {
            if (attempt instanceof Locks.Held held) {
                held.whenLost().thenRun(() -> {
                    distrustedUntilNs = System.nanoTime() + stableAfterNs;
                    held.close();
                    holdPresence();
                });
            }
        });
    }

    /** The answer to an attempt that has just begun, if the resolver may act on it. */
    CompletionStage<Boolean> screen(final CompletionStage<Boolean> answer, final Runnable release) {
        final long askedNs = System.nanoTime();
        final CurrentClusterState state = Cluster.get(system).state();
        final int reached = state.members().size() - state.unreachable().size();
        return answer.thenApply(isGranted -> askedNs - distrustedUntilNs >= 0)
                .exceptionallyCompose(failure -> isCutOffWith(reached))
                .thenCompose(mayAct -> mayAct ? answer : leave(release));
    }

    /** Whether this node has a ring without quorum, and Pekko reached no more nodes than that has. */
    private CompletionStage<Boolean> isCutOffWith(final int reached) {
        return shared.node()
                .quorum()
                .status()
                .thenApply(status -> status.verdict().state() == QuorumVerdict.State.NOT_QUORATE
                        && reached <= status.members().size())
                .toCompletableFuture()
                // A node that is starved may not answer.
                .completeOnTimeout(false, 1, TimeUnit.SECONDS)
                .exceptionally(notStarted -> false);
    }

    private CompletionStage<Boolean> leave(final Runnable release) {
        LOG.warn("Leaving the Pekko cluster: this node was outside the ring with quorum, and must not remove others");
        release.run();
        final Cluster cluster = Cluster.get(system);
        cluster.down(cluster.selfAddress());
        return system.getWhenTerminated().thenApply(terminated -> false);
    }
}
