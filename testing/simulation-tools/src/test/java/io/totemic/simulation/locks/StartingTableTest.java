/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.locks;

import static io.totemic.lock.LockTable.Mode.EXCLUSIVE;
import static io.totemic.simulation.kit.SimulatedCluster.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Replicas;
import io.totemic.lock.LockTable;
import io.totemic.lock.LockTable.Reason;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import io.totemic.lock.Locks.NotHeld;
import io.totemic.lock.engine.LockType;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.PerNode;
import io.totemic.simulation.kit.Probe;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** A lock table that waits for the holders of an earlier life does not keep its node unready, and refuses nobody. */
final class StartingTableTest {

    private static final Duration SOON = Duration.ofSeconds(1);

    /** Much longer than the 5 s for which an answer is usually awaited. */
    private static final Duration DELAY = Duration.ofSeconds(20);

    private PerNode<LockTable.Command> tables;

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldGrantAFreeLockWithAnyPatience(final SimulatedCluster cluster) {
        start(cluster, 1, 2, 3);
        final List<CompletionStage<Attempt>> attempts = Stream.of(0, 1, 5_000, 8_000)
                .map(ms -> acquire(1, "for " + ms, Duration.ofMillis(ms)))
                .toList();
        final Probe<LockTable.Event> actor = cluster.probe(LockTable.Event.class);
        tables.tell(2, new LockTable.Acquire("of an actor", EXCLUSIVE, Duration.ZERO, actor.ref()));

        cluster.runFor(DELAY.minus(SOON.multipliedBy(3)));
        attempts.forEach(attempt -> assertThat(attempt).isNotDone());
        cluster.runFor(SOON.multipliedBy(3));

        attempts.forEach(attempt -> assertThat(attempt).isCompletedWithValueMatching(Held.class::isInstance));
        assertThat(actor.received()).singleElement().isInstanceOf(LockTable.Granted.class);
    }

    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldCallALockBusyThatAnotherOwnerIsGranted(final SimulatedCluster cluster) {
        start(cluster, 1, 2, 3);
        final CompletionStage<Attempt> first = acquire(1, "a", Duration.ofMillis(1));
        cluster.runFor(SOON);
        final CompletionStage<Attempt> queued = acquire(2, "a", SOON);
        final CompletionStage<Attempt> hasty = acquire(3, "a", Duration.ZERO);

        cluster.runFor(DELAY);

        assertThat(first).isCompletedWithValueMatching(Held.class::isInstance);
        assertThat(queued).isCompletedWithValue(new NotHeld(Reason.BUSY, ""));
        assertThat(hasty).isCompletedWithValue(new NotHeld(Reason.BUSY, ""));
    }

    /** Two nodes of three also wait for a lease that the third one may have. */
    @SimulatedTest(nodes = 3, seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldKeepARequestWhileAnotherNodeJoins(final SimulatedCluster cluster) {
        start(cluster, 1, 2);
        final CompletionStage<Attempt> attempt = acquire(1, "a", Duration.ZERO);

        cluster.start(3);

        assertThat(cluster.await(attempt, DELAY.multipliedBy(2))).isInstanceOf(Held.class);
    }

    @SimulatedTest(nodes = 3, seeds = 4)
    @Tag("full")
    @Tag("virtual")
    void shouldAnswerAsSoonAsQuorumIsLost(final SimulatedCluster cluster) {
        start(cluster, cluster.seed() % 2 == 0 ? new int[] {1, 2} : new int[] {1, 2, 3});
        final CompletionStage<Attempt> hasty = acquire(1, "a", Duration.ZERO);
        final CompletionStage<Attempt> brief = acquire(1, "b", Duration.ofMillis(1));

        cluster.partition(nodes(1), nodes(2, 3)).awaitRing(DELAY, 1).runFor(Duration.ofMillis(100));
        final CompletionStage<Attempt> later = acquire(1, "c", Duration.ZERO);
        cluster.runFor(Duration.ofMillis(10));

        Stream.of(hasty, brief, later)
                .forEach(attempt -> assertThat(attempt).isCompletedWithValue(new NotHeld(Reason.NOT_SERVING, "")));
    }

    /** Returns with node 1 ready, long before the takeover delay is over. */
    private void start(final SimulatedCluster cluster, final int... nodes) {
        // All nodes have met once, so that a majority is enough.
        cluster.start().awaitOneRing().runFor(SOON).crash(1, 2, 3);
        tables = cluster.spawnOnEach("table", node -> LockTable.create(node, "it", DELAY));
        cluster.start(nodes).awaitOneRing().runFor(SOON);
        assertThat(cluster.totemic(1).replicas().status()).singleElement().matches(Replicas.Status::isServing);
    }

    private CompletionStage<Attempt> acquire(final int node, final String key, final Duration patience) {
        return LockType.handleOf(tables.on(node)).acquire(key, EXCLUSIVE, patience);
    }
}
