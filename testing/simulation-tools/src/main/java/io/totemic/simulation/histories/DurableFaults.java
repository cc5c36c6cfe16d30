/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * What a durable state must survive, drawn from the seed: any nodes and replicas end, at once or one by one, and any of
 * them return first; disks are slow or fail; and a fixed minority of the nodes finds its files damaged or gone.
 */
final class DurableFaults {

    private static final int INTERVAL_MAX_MS = 1_000;
    private static final long SLOW_LINK_NS = 10_000_000;
    private static final Duration APART = Duration.ofSeconds(3);
    private static final Duration CAUGHT_UP = Duration.ofMillis(100);
    private static final int SLOW_WRITE_MAX_MS = 1_500;
    private static final int BLACKOUT_STEP_MAX_US = 3_000;

    private final SimulatedCluster cluster;
    private final SplittableRandom random;
    private final BiConsumer<Integer, DurableClient.Order> orders;
    private final Consumer<String> count;
    private final BooleanSupplier hasEachNodeServed;
    private final List<Integer> fragile;

    DurableFaults(
            final SimulatedCluster cluster,
            final BiConsumer<Integer, DurableClient.Order> orders,
            final Consumer<String> count,
            final BooleanSupplier hasEachNodeServed) {
        this.cluster = cluster;
        this.orders = orders;
        this.count = count;
        this.hasEachNodeServed = hasEachNodeServed;
        random = cluster.random();
        fragile = some(cluster.all().size() - majority());
    }

    /** Runs the cluster for {@code duration} under faults. Then heals it, and starts all nodes and replicas. */
    void inject(final Duration duration, final SideFaults side) {
        final Duration end = cluster.now().plus(duration);
        cluster.degrade(cluster.all(), cluster.all(), LinkConditions.ROUGH);
        while (cluster.now().compareTo(end) < 0) {
            cluster.runFor(Duration.ofMillis(1 + random.nextInt(INTERVAL_MAX_MS)));
            side.step();
            injectOne(some(1).get(0));
        }
        cluster.heal();
        startAll();
        if (cluster.seed() % 2 != 0) {
            blackoutAfterCatchingUp();
        }
    }

    /** A writer that was cut off replays a few entries, and then reads them from its file. */
    private void blackoutAfterCatchingUp() {
        cluster.awaitOneRing()
                .degrade(cluster.all(), cluster.all(), LinkConditions.CALM.delaying(SLOW_LINK_NS, 0))
                .runFor(Duration.ofMillis(INTERVAL_MAX_MS));
        final List<Integer> nodes = some(cluster.all().size());
        final NodeSet writer = SimulatedCluster.nodes(nodes.get(0));
        // The token still reaches it, so it gives its commands a place that nobody else learns of.
        cluster.cut(writer, cluster.all()).runFor(Duration.ofNanos(SLOW_LINK_NS * nodes.size()));
        cluster.partition(writer, cluster.all().minus(writer)).runFor(APART);
        cluster.heal().awaitOneRing().runFor(CAUGHT_UP);
        nodes.forEach(cluster::crash);
        startAll();
    }

    private void injectOne(final int node) {
        switch (random.nextInt(20)) {
            case 0, 1, 2 -> blackout();
            case 3 -> cluster.crash(node);
            case 4 -> cluster.kill(node).start(node);
            case 5 -> cluster.leave(node);
            case 6 -> {
                final NodeSet part =
                        NodeSet.copyOf(some(majority()).stream().map(NodeId::of).toList());
                cluster.partition(part, cluster.all().minus(part));
            }
            case 7 -> cluster.pause(node, Duration.ofMillis(1 + random.nextInt(2 * INTERVAL_MAX_MS)));
            case 8, 9 ->
                some(1 + random.nextInt(majority()))
                        .forEach(each -> cluster.act(new Action.SlowDisk(
                                NodeId.of(each), 1_000_000L * (1 + random.nextInt(SLOW_WRITE_MAX_MS)))));
            case 10 -> cluster.failDurableWrites(node);
            case 11 -> restartReplicas();
            case 12, 13, 14 -> cluster.heal().degrade(cluster.all(), cluster.all(), LinkConditions.ROUGH);
            default -> startAll();
        }
    }

    /** A bare majority returns, which need not be the one that has stored most. */
    private void blackout() {
        count.accept("blackouts");
        for (final int node : some(cluster.all().size())) {
            cluster.crash(node).runFor(Duration.ofNanos(1_000L * random.nextInt(BLACKOUT_STEP_MAX_US)));
        }
        if (hasEachNodeServed.getAsBoolean() && random.nextInt(3) == 0) {
            fragile.forEach(this::spoilFiles);
        }
        cluster.heal();
        some(majority()).forEach(cluster::start);
        cluster.runFor(Duration.ofMillis(random.nextInt(INTERVAL_MAX_MS)));
    }

    private void spoilFiles(final int node) {
        count.accept("damaged or lost disks");
        if (random.nextInt(4) == 0) {
            cluster.loseDisk(node);
        } else {
            cluster.damageDurableState(node);
        }
    }

    /** The same within one ring, where those return first that have stored least. */
    private void restartReplicas() {
        count.accept("restarts of all replicas");
        final List<Integer> behind = some(majority());
        behind.forEach(cluster::failDurableWrites);
        cluster.runFor(Duration.ofMillis(random.nextInt(INTERVAL_MAX_MS)));
        tell(some(cluster.all().size()), DurableClient.Order.STOP_REPLICA);
        cluster.heal();
        tell(behind, DurableClient.Order.START_REPLICA);
    }

    private void startAll() {
        cluster.start();
        tell(some(cluster.all().size()), DurableClient.Order.START_REPLICA);
    }

    private void tell(final List<Integer> nodes, final DurableClient.Order order) {
        nodes.stream().filter(node -> cluster.view(node).isUp()).forEach(node -> orders.accept(node, order));
    }

    private int majority() {
        return cluster.all().size() / 2 + 1;
    }

    private List<Integer> some(final int count) {
        return IntStream.generate(() -> 1 + random.nextInt(cluster.all().size()))
                .distinct()
                .limit(count)
                .boxed()
                .toList();
    }
}
