/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A lock that passes to a node whose replicas have blocked while it waited, and that a healthy node wants back. */
final class AbandonedLock {
    private static final String KEY = "order";

    private final NodeId sick;
    private final Locks ofHealthy;
    private final Locks.Held first;
    private final Duration patience;
    private CompletableFuture<?> second = new CompletableFuture<>();

    /** Lets {@code healthy} take the lock, and {@code sick} wait for it. */
    @SuppressWarnings("FutureReturnValueIgnored") // the sick node never hears of its request
    AbandonedLock(final SimulatedCluster cluster, final NodeId sick, final NodeId healthy, final Duration patience) {
        this.sick = sick;
        this.patience = patience;
        final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "orders"));
        ofHealthy = locks.on(healthy.value());
        first = (Locks.Held) cluster.await(ofHealthy.acquire(KEY, Mode.EXCLUSIVE, patience), patience);
        locks.on(sick.value()).acquire(KEY, Mode.EXCLUSIVE, patience);
        cluster.runFor(Duration.ofMillis(500));
    }

    /** The healthy node releases the lock, and requests it again. */
    void passOn() {
        second = first.release()
                .thenCompose(released -> ofHealthy.acquire(KEY, Mode.EXCLUSIVE, patience))
                .toCompletableFuture();
    }

    /** Empty if the healthy node has the lock again by now. */
    Optional<String> mistake() {
        return second.getNow(null) instanceof Locks.Held
                ? Optional.empty()
                : Optional.of("Service: a lock stays with node " + sick + ", whose replicas are blocked");
    }
}
