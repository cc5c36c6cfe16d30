/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.gateway.Gateway;
import io.totemic.lock.LockTable.Mode;
import io.totemic.lock.Locks;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;

/** A keeper that stops sends its clients away first. */
@Tag("full")
@Tag("virtual")
final class DismissedClientsTest {

    private static final Duration A_WHILE = Duration.ofSeconds(15);

    @SimulatedTest(seeds = 1)
    void shouldLetTheNodeLeaveSoonAfterTheLastOfACrowdHasGone(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final Gateway gateway = new Gateway(cluster.totemic(1), Optional.empty());
        cluster.runFor(A_WHILE);
        final List<Call> crowd =
                Collections.nCopies(40, new SessionCall.OpenSession(Call.VERSION, "one of many", 60_000L));
        assertThat(cluster.await(gateway.call(crowd), A_WHILE)).hasOnlyElementsOfType(Answer.SessionOpened.class);

        final CompletableFuture<Void> over = gateway.dismissClients().toCompletableFuture();

        cluster.runFor(Duration.ofSeconds(3));
        assertThat(over).isNotDone();
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(over).isCompleted();
    }

    private static List<SimulatedClient> crowdOf(final SimulatedCluster cluster, final int size, final int... nodes) {
        return Stream.generate(() -> cluster.client(nodes)).limit(size).toList();
    }

    private static List<Locks.Held> locksOf(final SimulatedCluster cluster, final List<SimulatedClient> crowd) {
        return IntStream.range(0, crowd.size())
                .mapToObj(number -> crowd.get(number).totemic().acquire("lock " + number, Mode.EXCLUSIVE, null))
                .map(request -> (Locks.Held) cluster.await(request, A_WHILE))
                .toList();
    }

    private static void start(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing().runFor(Duration.ofSeconds(1));
    }

    /** The clients know only two keepers, and the second is away for longer than their leases last. */
    @SimulatedTest(
            seeds = 1,
            totem = {"token: 3000", "totemic.silence: 900"})
    void shouldServeACrowdUntilAnotherNodeTakesIt(final SimulatedCluster cluster) {
        start(cluster);
        final List<SimulatedClient> crowd = crowdOf(cluster, 70, 1, 2);
        final List<Locks.Held> locks = locksOf(cluster, crowd);
        final var map = crowd.get(0).totemic().map("it", String.class, String.class);
        cluster.await(map.put("a", "before"), A_WHILE);
        cluster.kill(2).runFor(Duration.ofSeconds(3));

        final CompletionStage<Void> over = cluster.dismissClients(1);
        cluster.runFor(Duration.ofSeconds(12));

        assertThat(locks)
                .noneMatch(lock -> lock.whenSuspended().toCompletableFuture().isDone());
        cluster.await(map.put("a", "meanwhile"), Duration.ofSeconds(1));

        cluster.start(2).await(over, A_WHILE);
        assertThat(crowd).allMatch(client -> client.node().equals(Optional.of(NodeId.of(2))));
        cluster.leave(1).runFor(Duration.ofSeconds(6));
        assertThat(locks)
                .noneMatch(lock -> lock.whenSuspended().toCompletableFuture().isDone());
    }

    @SimulatedTest(seeds = 1)
    void shouldMakeEachWriteOnceWhileItsClientIsSentAway(final SimulatedCluster cluster) {
        start(cluster);
        final List<SimulatedClient> crowd = crowdOf(cluster, 34, 1, 2, 3);
        final List<Locks.Held> locks = locksOf(cluster, crowd);
        final var queue = crowd.get(5).delay(Duration.ofMillis(100)).totemic().queue("jobs", Integer.class);
        final List<Integer> handled = new ArrayList<>();
        queue.consume(4, job -> handled.add(job.value()));
        cluster.await(queue.put(0), A_WHILE);

        final CompletionStage<Void> over = cluster.dismissClients(1);
        for (int job = 1; job < 40; job++) {
            final var _ = queue.put(job);
            cluster.runFor(Duration.ofMillis(50));
        }
        cluster.await(over, Duration.ofSeconds(3));
        cluster.leave(1).runFor(Duration.ofSeconds(6));

        assertThat(handled).hasSize(40).doesNotHaveDuplicates();
        assertThat(locks).allMatch(Locks.Held::isHeld);
    }
}
