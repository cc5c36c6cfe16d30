/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.simulation.DrivenRun;
import io.totemic.simulation.NodeView;
import java.time.Duration;

/** Tells whether nodes form a ring, and waits for that as long as it may take. */
record RingWaits(SimulatedCluster cluster, DrivenRun run) {

    static final String ONE_RING = "all nodes that are up are one ring";

    private static final Duration LOOK = Duration.ofMillis(1);
    private static final long PAUSE_NOTICED_NS = 100_000_000L;
    private static final long PROLONGATION_NOTICED_NS = 1_000_000_000L;

    void awaitOneRing(final long pausedUntilNs) {
        // A pause that is not over yet can still cause a ban, once the others hear from the node again.
        runUntilOneRing(pausedUntilNs + PAUSE_NOTICED_NS);
        // A ban for earlier stalls can begin late, when the ring has ceased to need the node.
        final long knownNs = run.trace().quarantinedUntilNs();
        cluster.runUntil(
                ONE_RING,
                () -> isOneRing() || run.trace().quarantinedUntilNs() > knownNs,
                Duration.ofNanos(run.settleNs()));
        // When a ban ends, it is prolonged if the node has stalled meanwhile, so the limit is taken again after it.
        runUntilOneRing(run.trace().quarantinedUntilNs() + PROLONGATION_NOTICED_NS);
        cluster.awaitOneRing(Duration.ofNanos(run.settleNs()));
    }

    private void runUntilOneRing(final long latestNs) {
        while (!isOneRing() && run.nowNs() < latestNs) {
            cluster.runFor(LOOK);
        }
    }

    boolean isOneRing() {
        return cluster.all().asList().stream().noneMatch(run::isRestarting) && isRingOf(cluster.up());
    }

    boolean isRingOf(final NodeSet members) {
        NodeView first = null;
        for (final NodeId node : members) {
            final NodeView view = run.view(node);
            if (!view.members().equals(members) || view.verdict() == QuorumVerdict.State.PENDING) {
                return false;
            }
            if (first != null && !first.ringId().equals(view.ringId())) {
                return false;
            }
            first = view;
        }
        return first != null;
    }
}
