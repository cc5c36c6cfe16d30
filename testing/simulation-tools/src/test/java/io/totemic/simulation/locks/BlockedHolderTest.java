/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.DrivenSimulation;
import io.totemic.simulation.kit.SeedRun;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replica of a lock table blocks after its report, in a round that begins the queues anew. */
@Tag("full")
@Tag("virtual")
final class BlockedHolderTest {
    private static final int HOLDER = 1;
    private static final int WAITER = 5;
    private static final Duration A_WHILE = Duration.ofSeconds(60);
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration TIME_TO_STOP = Duration.ofSeconds(1);

    @ParameterizedTest
    @CsvSource({"3000, 3000", "20000, 3000", "3000, 20000"})
    void shouldWarnTheHolderBeforeTheLockPassesOn(final String tokenOfHolder, final String tokenOfOthers) {
        try (DrivenSimulation simulation = new DrivenSimulation()) {
            final SimulatedCluster cluster = new SeedRun(simulation, 1, settings(tokenOfOthers)).cluster();
            cluster.host(HOLDER).edit(settings(tokenOfHolder).cluster());
            final ServicePerNode<Locks> locks = cluster.openOnEach(node -> Locks.open(node, "jobs"));
            final Locks.Held held = cluster.start().await(acquire(locks.on(HOLDER)), LIMIT);
            final CompletableFuture<Locks.Held> next = acquire(locks.on(WAITER));

            // Restarted node 2 is not yet a witness, so only two of five nodes can vouch for the queues.
            cluster.kill(3).runFor(A_WHILE).kill(2).runFor(A_WHILE).start(2).runFor(Duration.ofMillis(5));
            cluster.blockReplicas(WAITER).kill(4).runFor(Duration.ofMillis(400));
            assertThat(held.whenSuspended()).isNotDone();
            cluster.blockReplicas(HOLDER).unblockReplicas(WAITER).await(held.whenSuspended(), LIMIT);
            cluster.runFor(TIME_TO_STOP);

            assertThat(next).isNotDone();
            assertThat(cluster.await(next, LIMIT).token().life())
                    .isGreaterThan(held.token().life());
        }
    }

    private static CompletableFuture<Locks.Held> acquire(final Locks locks) {
        return locks.acquire("job", Mode.EXCLUSIVE, LIMIT)
                .thenApply(Locks.Held.class::cast)
                .toCompletableFuture();
    }

    private static ClusterSettings settings(final String token) {
        return new ClusterSettings(5, new TreeMap<>(Map.of("token", token)), false);
    }
}
