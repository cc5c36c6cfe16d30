/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.replication;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.spi.NodeServices;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** What a new replicated type gets without code of its own. */
final class ReplicatedServiceTest {

    private static final Duration A_WHILE = Duration.ofSeconds(40);

    /** Opens the seats on all nodes, and reserves seat 0 for five seconds. */
    private static List<Seats> open(final SimulatedCluster cluster) {
        cluster.start().awaitOneRing();
        final List<Seats> all = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> new Seats(cluster.totemic(node)))
                .toList();
        assertThat(resultOf(cluster, all.get(0).reserve(0, 5))).isTrue();
        return all;
    }

    private static <T> T resultOf(final SimulatedCluster cluster, final CompletionStage<T> call) {
        return cluster.await(call, A_WHILE);
    }

    private static Throwable failureOf(final SimulatedCluster cluster, final CompletionStage<?> call) {
        return resultOf(cluster, call.handle((result, failure) -> failure.getCause()));
    }

    @SimulatedTest(seeds = 3)
    @Tag("full")
    @Tag("virtual")
    void shouldGetTicks(final SimulatedCluster cluster) {
        final Seats other = open(cluster).get(1);
        cluster.runFor(Duration.ofMillis(4_900));
        assertThat(resultOf(cluster, other.reserve(0, 5))).isFalse();
        cluster.runFor(Duration.ofSeconds(3));
        assertThat(resultOf(cluster, other.reserve(0, 5))).isTrue();
    }

    @SimulatedTest(seeds = 5)
    @Tag("full")
    @Tag("virtual")
    void shouldExecuteEachCommandOnceThroughACrash(final SimulatedCluster cluster) {
        final Seats seats = open(cluster).get(0);
        final List<CompletionStage<Boolean>> calls = new ArrayList<>();
        for (int seat = 1; seat <= 40; seat++) {
            calls.add(seats.reserve(seat, 600));
            cluster.runFor(Duration.ofMillis(1));
            if (seat == 20) {
                cluster.crash(3);
            }
        }
        assertThat(calls).allMatch(call -> resultOf(cluster, call));
    }

    @SimulatedTest(seeds = 1)
    void shouldCountAgainstTheBudget(final SimulatedCluster cluster) {
        final Seats seats = open(cluster).get(0);
        final NodeServices node = NodeServices.of(cluster.totemic(1));
        resultOf(cluster, seats.reserve(1, 600));

        assertThat(resultOf(cluster, seats.read()).freeAt()).hasSize(2);
        assertThat(node.budget().states())
                .singleElement()
                .satisfies(use -> assertThat(use.footprint().bytes()).isEqualTo(2 * SeatMachine.SEAT_BYTES));
    }

    @SimulatedTest(seeds = 1)
    void shouldBeListedAndExportedForBackups(final SimulatedCluster cluster) {
        open(cluster);
        final var registry = NodeServices.of(cluster.totemic(1)).registry();

        assertThat(registry.inspect()).singleElement().satisfies(shown -> {
            assertThat(shown.status().group()).isEqualTo(Seats.GROUP);
            assertThat(shown.isDurable()).contains(true);
        });
        assertThat(cluster.await(registry.export(Seats.GROUP), A_WHILE).label())
                .asString(ISO_8859_1)
                .contains(Seats.GROUP);
    }

    @SimulatedTest(seeds = 3)
    void shouldFinishPendingCallsWhenClosed(final SimulatedCluster cluster) {
        final List<Seats> all = open(cluster);
        final var last = all.get(0).reserve(1, 600);
        cluster.await(all.get(0).close(), A_WHILE);

        assertThat(resultOf(cluster, last)).isTrue();
        assertThat(failureOf(cluster, all.get(0).reserve(2, 1))).hasMessageStartingWith("REFUSED");
        assertThat(resultOf(cluster, all.get(1).reserve(1, 1))).isFalse();
    }

    @SimulatedTest(seeds = 1)
    void shouldBeDestroyedOnAllNodes(final SimulatedCluster cluster) {
        final List<Seats> all = open(cluster);
        resultOf(cluster, all.get(0).destroy());
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(failureOf(cluster, all.get(2).reserve(1, 1))).hasMessage("REFUSED: it was destroyed");
        assertThat(NodeServices.of(cluster.totemic(3)).registry().status()).isEmpty();
    }
}
