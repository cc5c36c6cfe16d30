/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.TotemicNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

/** Lets the threads hang on which node 1 encodes snapshots, as a codec does that waits for a lock. */
final class HungEncoding {
    /** A source passes its transfer on after five times {@code consensus}. */
    private static final Duration HANG = Duration.ofSeconds(8);

    private final List<Runnable> waiting = new ArrayList<>();
    private boolean isHanging;

    /** Call it before the node opens its replicas. */
    void prepare(final TotemicNode node) {
        if (node.self().value() == 1) {
            final Executor threads =
                    NodeServices.of(node).resources().snapshotThreads().orElseThrow();
            NodeServices.of(node).resources().snapshotThreads(task -> {
                if (isHanging) {
                    waiting.add(() -> threads.execute(task));
                } else {
                    threads.execute(task);
                }
            });
        }
    }

    /** Restarts the last node, which then needs the state, while the threads hang. */
    void inject(final SimulatedCluster cluster) {
        isHanging = true;
        cluster.restart(cluster.all().size()).runFor(HANG);
        isHanging = false;
        waiting.forEach(Runnable::run);
        waiting.clear();
    }
}
