/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.client.Coordinator;
import io.totemic.map.Lifetime;
import io.totemic.map.NotDoneException;
import io.totemic.map.SharedMap;
import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;

/** Additions that the replicas of a map execute. */
final class AddTest {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static SharedMap<String, Long> countsOf(final Coordinator totemic) {
        return totemic.map("counts", String.class, Long.class);
    }

    private static NotDoneException refusalOf(final SimulatedCluster cluster, final CompletionStage<?> call) {
        final Throwable failure = cluster.await(call.handle((result, thrown) -> thrown), MINUTE);
        return (NotDoneException) (failure instanceof CompletionException ? failure.getCause() : failure);
    }

    @SimulatedTest(seeds = 4)
    @Tag("full")
    @Tag("virtual")
    void shouldGiveEachCallerItsOwnSumThroughACrash(final SimulatedCluster cluster) {
        cluster.keepOn(1, 2, 3).start().awaitOneRing();
        final List<SharedMap<String, Long>> maps = List.of(
                countsOf(cluster.coordinator(1)),
                countsOf(cluster.coordinator(2)),
                countsOf(cluster.client(3, 1).totemic()));
        maps.forEach(map -> cluster.await(map.get("visits"), MINUTE));

        final List<CompletionStage<Long>> sums = IntStream.range(0, 60)
                .mapToObj(call -> maps.get(call % 3).add("visits", 1))
                .toList();
        cluster.runFor(Duration.ofNanos(cluster.random().nextInt(3_000_000))).kill(3);

        assertThat(sums.stream().map(sum -> cluster.await(sum, MINUTE)))
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.rangeClosed(1, 60).boxed().toList());
        cluster.crash(1, 2).start().awaitOneRing();
        assertThat(cluster.await(countsOf(cluster.coordinator(3)).add("visits", -70), MINUTE))
                .isEqualTo(-10);
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheTtlOfTheFirstAddition(final SimulatedCluster cluster) {
        final var map = countsOf(cluster.keepOn(1, 2, 3).start().awaitOneRing().coordinator(1));
        final Lifetime window = Lifetime.ttl(Duration.ofSeconds(10));
        cluster.await(map.add("calls", 5, window), MINUTE);
        cluster.runFor(Duration.ofSeconds(8));
        assertThat(cluster.await(map.add("calls", 1, window), MINUTE)).isEqualTo(6);

        cluster.runFor(Duration.ofSeconds(5));

        assertThat(cluster.await(map.add("calls", 1, window), MINUTE)).isEqualTo(1);
    }

    @SimulatedTest(seeds = 1)
    void shouldReturnTheSumToAClientThatDrainsItsCounter(final SimulatedCluster cluster) {
        final SimulatedClient client =
                cluster.keepOn(1, 2, 3).start().awaitOneRing().client(1);
        final var counts = countsOf(client.totemic());
        cluster.await(counts.put("visits", 100L), MINUTE);

        cluster.await(counts.add("visits", 1), MINUTE);
        assertThat(counts.asMap().replace("visits", 10L)).isEqualTo(101);
        cluster.await(counts.add("visits", 2), MINUTE);
        assertThat(counts.asMap().remove("visits")).isEqualTo(12);
    }

    @SimulatedTest(seeds = 1)
    void shouldRefuseWhatIsNoSum(final SimulatedCluster cluster) {
        final Coordinator totemic =
                cluster.keepOn(1, 2, 3).start().awaitOneRing().coordinator(1);
        cluster.await(countsOf(totemic).put("full", Long.MAX_VALUE), MINUTE);
        final var text = cluster.client(1).totemic().map("counts", String.class, String.class);
        cluster.await(text.put("name", "Ada"), MINUTE);

        assertThat(refusalOf(cluster, countsOf(totemic).add("full", 1))).hasMessageContaining("64 bits");
        assertThat(refusalOf(cluster, countsOf(totemic).add("name", 1))).hasMessageContaining("no whole number");
        assertThat(refusalOf(cluster, text.add("new", 1))).hasMessageContaining("values of type Long");
        assertThat(refusalOf(
                        cluster,
                        totemic.map("small", String.class, Integer.class).add("new", 1)))
                .hasMessageContaining("values of type Long");
        assertThat(cluster.await(countsOf(totemic).add("full", -1), MINUTE)).isEqualTo(Long.MAX_VALUE - 1);
    }

    @SimulatedTest(seeds = 1)
    @MixedWith(Level.V0_6)
    void shouldNameTheRemedyBesideANodeOfThePreviousRelease(final SimulatedCluster cluster) {
        cluster.act(new Action.Build(NodeId.of(3), Level.V0_6))
                .keepOn(1, 2, 3)
                .start()
                .awaitOneRing();

        assertThat(refusalOf(cluster, countsOf(cluster.coordinator(1)).add("visits", 1)))
                .hasMessageContaining("use update until they are upgraded");
    }
}
