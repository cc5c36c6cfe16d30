/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.ServicePerNode;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/**
 * What one call may cost on all three nodes together. Most of its time goes into datagrams, syncs and messages, and
 * unlike that time their numbers do not depend on the host.
 */
@SuppressWarnings("FutureReturnValueIgnored") // the callbacks only count
@Tag("full")
@Tag("virtual")
final class CallBudgetsTest {

    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration SYNC = Duration.ofNanos(150_000);
    private static final LinkConditions LOOPBACK = LinkConditions.CALM.delaying(40_000, 10_000);
    private static final MapSettings<String, Long> IN_MEMORY = MapSettings.ofInMemory(String.class, Long.class);
    private static final int CALLS = 600;

    private record Cost(double datagrams, double syncs, double messages) {}

    private SimulatedCluster cluster;
    private long calls;
    private boolean isCalling = true;

    private List<ServicePerNode<ReplicatedMap<String, Long>>> open(
            final SimulatedCluster simulated, final int count, final MapSettings<String, Long> settings) {
        cluster = simulated;
        cluster.all().forEach(node -> cluster.host(node.value()).useRealLog());
        final var maps = IntStream.range(0, count)
                .mapToObj(map -> cluster.openOnEach(node -> ReplicatedMap.open(node, "m" + map, settings)))
                .toList();
        cluster.start().awaitOneRing().runFor(SECOND);
        cluster.all().forEach(node -> cluster.act(new Action.SlowDisk(node, SYNC.toNanos())));
        return maps;
    }

    private void repeat(final Supplier<CompletionStage<?>> call) {
        call.get().thenRun(() -> {
            calls++;
            if (isCalling) {
                repeat(call);
            }
        });
    }

    private Cost soFar() {
        return new Cost(
                cluster.carriedFrames(),
                cluster.all().asList().stream()
                        .mapToLong(node -> cluster.host(node.value()).syncs())
                        .sum(),
                cluster.handledMessages());
    }

    private void expect(final int measuredCalls, final Cost budget) {
        cluster.degrade(cluster.all(), cluster.all(), LOOPBACK);
        cluster.runUntil(() -> calls >= measuredCalls, SECOND.multipliedBy(20));
        final Cost before = soFar();
        calls = 0;
        cluster.runUntil(() -> calls >= measuredCalls, SECOND.multipliedBy(20));
        final Cost after = soFar();
        final Cost each = new Cost(
                (after.datagrams - before.datagrams) / calls,
                (after.syncs - before.syncs) / calls,
                (after.messages - before.messages) / calls);
        final long measured = calls;
        isCalling = false;
        cluster.runFor(SECOND);

        // The budgets are rounded: to tenths of a datagram, and to whole messages.
        assertThat(each.datagrams).as("datagrams of %s", each).isBetween(0.1, budget.datagrams + 0.05);
        // Each disk may have been syncing for an earlier call when the count began.
        assertThat(after.syncs - before.syncs)
                .as("syncs of %s", each)
                .isLessThanOrEqualTo(
                        budget.syncs == 0
                                ? 0
                                : budget.syncs * measured + cluster.all().size());
        assertThat(each.messages).as("messages of %s", each).isBetween(1.0, budget.messages + 0.5);
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfADurablePut(final SimulatedCluster simulated) {
        final var map = open(simulated, 1, IN_MEMORY.durable()).get(0).on(2);
        repeat(() -> map.put("k", calls));

        expect(CALLS, new Cost(4.3, 3, 32));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfAPutInMemory(final SimulatedCluster simulated) {
        final var map = open(simulated, 1, IN_MEMORY).get(0).on(2);
        repeat(() -> map.put("k", calls));

        expect(CALLS, new Cost(4.1, 0, 28));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfAGet(final SimulatedCluster simulated) {
        final var map = open(simulated, 1, IN_MEMORY.durable()).get(0).on(2);
        repeat(() -> map.get("k"));

        expect(CALLS, new Cost(4, 0, 27));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfAPutForAFunction(final SimulatedCluster simulated) {
        final var map = open(simulated, 1, IN_MEMORY.durable()).get(0).on(2);
        repeat(() -> map.update("k", count -> count.orElse(0L) + 1));

        expect(CALLS, new Cost(4.3, 3, 32));
    }

    private void putFrom48Callers(final SimulatedCluster simulated, final int count) {
        final var maps = open(simulated, count, IN_MEMORY.durable());
        IntStream.range(0, 48)
                .forEach(caller ->
                        repeat(() -> maps.get(caller % count).on(caller % 3 + 1).put("k" + caller, calls)));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfManyCallersOnOneMap(final SimulatedCluster simulated) {
        putFrom48Callers(simulated, 1);

        expect(3 * CALLS, new Cost(0.7, 0.2, 5));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfManyCallersOnEightMaps(final SimulatedCluster simulated) {
        putFrom48Callers(simulated, 8);

        expect(3 * CALLS, new Cost(0.7, 0.2, 9));
    }

    @SimulatedTest(seeds = 1)
    void shouldKeepTheBudgetOfManyCallersOnAMapEach(final SimulatedCluster simulated) {
        putFrom48Callers(simulated, 48);

        expect(3 * CALLS, new Cost(0.8, 0.2, 15));
    }
}
