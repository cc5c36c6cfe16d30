/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.totemic.protocol.NodeId;
import io.totemic.roles.core.RoleMessage.Condition;
import io.totemic.roles.core.RoleMessage.Offer;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Properties of the plan, over clusters and queues that are drawn from fixed seeds. */
final class PlanTest {

    private static final int SEEDS = 400;

    /** Nodes that do at once what a plan says. */
    private static final class World {
        final List<Participant> nodes;
        final Map<Seat, List<NodeId>> queues = new HashMap<>();
        Map<Seat, Order> previous = Map.of();
        int missing;

        World(final List<Participant> nodes) {
            this.nodes = new ArrayList<>(nodes);
        }

        Plan follow() {
            final Plan plan = Plan.of(nodes, missing, queues, previous);
            previous = new HashMap<>(plan.orders());
            queues.clear();
            plan.orders().forEach((seat, order) -> queues.put(seat, order.line()));
            queues.values().removeIf(List::isEmpty);
            return plan;
        }

        /** Returns the number of moves. The plan is made anew after {@code batch} of them. */
        int settle(final int batch, final Runnable afterStep) {
            int moves = 0;
            for (int round = 0; round < 200; round++) {
                final Map<Seat, Order> before = previous;
                final Plan plan = follow();
                afterStep.run();
                if (plan.moves().isEmpty() && plan.orders().equals(before)) {
                    return moves;
                }
                for (final Plan.Move move : plan.moves().stream().limit(batch).toList()) {
                    assertThat(move.order()
                                    .isMoving(
                                            queues.put(move.seat(), move.order().line())))
                            .isTrue();
                    previous.put(move.seat(), move.order());
                    afterStep.run();
                    moves++;
                }
            }
            throw new AssertionError("no rest for " + nodes);
        }

        void fail(final Participant node) {
            nodes.remove(node);
            queues.replaceAll((seat, line) ->
                    line.stream().filter(each -> !each.equals(node.node())).toList());
            queues.values().removeIf(List::isEmpty);
        }

        List<String> workOf(final Participant node) {
            return queues.keySet().stream()
                    .filter(seat -> queues.get(seat).get(0).equals(node.node()))
                    .map(Seat::workload)
                    .toList();
        }

        int spread() {
            final IntSummaryStatistics loads =
                    nodes.stream().mapToInt(node -> workOf(node).size()).summaryStatistics();
            return loads.getMax() - loads.getMin();
        }

        void assertAllowed() {
            nodes.forEach(node -> assertThat(workOf(node))
                    .doesNotHaveDuplicates()
                    .allMatch(node::accepts)
                    .hasSizeLessThanOrEqualTo(node.offer().maxActive()));
            assertThat(queues.values()).allMatch(line -> Set.copyOf(line).size() == line.size());
        }
    }

    private static Set<String> names(final int count, final IntPredicate isListed) {
        return IntStream.range(0, count)
                .filter(isListed)
                .mapToObj(each -> "w" + each)
                .collect(Collectors.toSet());
    }

    private static List<Participant> alike(
            final int nodes, final int workloads, final int actives, final int standbys) {
        final Offer offer = new Offer(names(workloads, any -> true), actives, standbys, false, Integer.MAX_VALUE);
        return IntStream.rangeClosed(1, nodes)
                .mapToObj(id -> new Participant(NodeId.of(id), offer, Condition.WELL))
                .toList();
    }

    private static void forEachSeed(final Consumer<SplittableRandom> property) {
        IntStream.rangeClosed(1, SEEDS)
                .forEach(seed -> assertThatCode(() -> property.accept(new SplittableRandom(seed)))
                        .as("seed %d", seed)
                        .doesNotThrowAnyException());
    }

    @Test
    void shouldComeToRestWithAllRoomUsedWhateverTheNodesOffer() {
        forEachSeed(random -> {
            final int workloads = random.nextInt(1, 14);
            final int actives = Math.max(1, random.nextInt(4));
            final int standbys = actives == 1 ? random.nextInt(4) : 0;
            final World world = new World(List.of());
            for (int id = 1; id <= 6; id++) {
                final Offer offer = new Offer(
                        names(workloads, any -> random.nextInt(3) > 0),
                        actives,
                        standbys,
                        random.nextInt(4) == 0,
                        random.nextInt(1, 9));
                world.nodes.add(new Participant(NodeId.of(id), offer, Condition.WELL));
                final int index = random.nextInt(world.nodes.size());
                final Participant any = world.nodes.get(index);
                world.nodes.set(
                        index,
                        new Participant(
                                any.node(),
                                any.offer(),
                                new Condition(
                                        random.nextInt(5) == 0,
                                        false,
                                        names(workloads, each -> random.nextInt(8) == 0),
                                        false)));
                world.missing = random.nextInt(2);
                world.settle(random.nextInt(1, 4), world::assertAllowed);
                assertThat(world.queues).hasSize(mostSeats(world.nodes, names(workloads, each -> true), actives));
            }
        });
    }

    /** The smallest cut of the flow from workloads to nodes, found by trying all. */
    private static int mostSeats(final List<Participant> nodes, final Set<String> workloads, final int actives) {
        return IntStream.range(0, 1 << nodes.size())
                .map(cut -> {
                    final Map<Boolean, List<Participant>> isFull = nodes.stream()
                            .collect(Collectors.partitioningBy(node -> (cut >> nodes.indexOf(node)) % 2 == 1));
                    return isFull.get(true).stream()
                                    .mapToInt(node -> node.offer().maxActive())
                                    .sum()
                            + workloads.stream()
                                    .mapToInt(work -> (int) isFull.get(false).stream()
                                            .filter(node -> node.accepts(work))
                                            .limit(actives)
                                            .count())
                                    .sum();
                })
                .min()
                .orElseThrow();
    }

    @Test
    void shouldStartBalancedAndMoveOnlyWhatAJoinerNeeds() {
        forEachSeed(random -> {
            final int actives = random.nextInt(1, 4);
            final List<Participant> all =
                    alike(random.nextInt(4, 9), random.nextInt(1, 30), actives, actives == 1 ? 2 : 0);
            final World world = new World(all.subList(1, all.size()));
            world.follow();
            assertThat(world.spread()).isLessThanOrEqualTo(1);
            world.nodes.add(all.get(0));
            assertThat(world.settle(random.nextInt(1, 9), () -> {})).isEqualTo(world.queues.size() / all.size());
            assertThat(world.spread()).isLessThanOrEqualTo(1);
        });
    }

    @Test
    void shouldBeBalancedAfterAnyFailureWithoutANewPlan() {
        forEachSeed(random -> {
            final int workloads = random.nextInt(1, 40);
            final World world = new World(alike(random.nextInt(2, 8), workloads, 1, random.nextInt(1, 4)));
            while (world.nodes.size() > 1) {
                assertThat(world.settle(1, () -> {})).isZero();
                world.fail(world.nodes.get(random.nextInt(world.nodes.size())));
                assertThat(world.queues).hasSize(workloads);
                assertThat(world.spread()).isLessThanOrEqualTo(1);
            }
        });
    }

    @Test
    void shouldNotChangeItsMindWhileNodesPrepare() {
        forEachSeed(random -> {
            final World world = new World(alike(random.nextInt(1, 8), random.nextInt(1, 30), 1, random.nextInt(4)));
            final Plan first = world.follow();
            world.queues.replaceAll((seat, line) -> line.subList(0, random.nextInt(line.size() + 1)));
            world.queues.values().removeIf(List::isEmpty);
            assertThat(world.follow()).isEqualTo(first);
        });
    }

    /** The time is that of the processor, so a busy machine does not matter. */
    @Test
    @Tag("full")
    void shouldPlanTenThousandWorkloadsOnThirtyTwoNodesCheaply() {
        final List<Participant> all = alike(32, 10_000, 1, 2);
        final World world = new World(all.subList(1, all.size()));
        world.follow();
        world.nodes.add(all.get(0));
        final long beganNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        assertThat(world.settle(Integer.MAX_VALUE, () -> {})).isEqualTo(10_000 / 32);
        final long tookNs = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - beganNs;
        assertThat(Duration.ofNanos(tookNs)).isLessThan(Duration.ofSeconds(5));
    }
}
