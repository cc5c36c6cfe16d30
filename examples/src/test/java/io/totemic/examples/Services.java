/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.examples;

import io.totemic.Totemic;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.simulation.schedule.FaultProfile;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** An object without actors on each simulated node, created again at each start. Needs {@code systemPerNode}. */
public final class Services<T> {

    private static final Duration STARTED = Duration.ofSeconds(10);

    private final SimulatedCluster cluster;
    private final Map<NodeId, T> latest = new TreeMap<>();
    private Consumer<T> step = service -> {};

    /** Starts the cluster. Each node takes a step at this interval, unless it is paused. */
    public Services(final SimulatedCluster cluster, final Duration interval, final Function<Totemic, T> create) {
        this.cluster = cluster;
        cluster.spawnOnEach(
                "service",
                node -> Behaviors.<Boolean>setup(context -> Behaviors.withTimers(timers -> {
                    final T service = create.apply(Totemic.get(context.getSystem()));
                    latest.put(node.self(), service);
                    timers.startTimerWithFixedDelay(true, interval);
                    return Behaviors.receiveMessage(tick -> {
                        step.accept(service);
                        return Behaviors.same();
                    });
                })));
        cluster.start().awaitOneRing().runFor(STARTED);
    }

    public T on(final int node) {
        return latest.get(NodeId.of(node));
    }

    /** Sets what each node does in a step. */
    public void repeat(final Consumer<T> newStep) {
        step = newStep;
    }

    /** Partitions, pauses, and the crash of a node, as the seed chooses. Afterwards all is repaired. */
    public void disturb() {
        final Duration time = Duration.ofSeconds(20);
        cluster.injectFaults(FaultProfile.PARTITIONS, time).settle();
        cluster.injectFaults(FaultProfile.PAUSES, time).settle();
        final int victim = 1 + cluster.random().nextInt(cluster.all().size());
        cluster.crash(victim).runFor(time).start(victim).settle();
    }

    /** All nodes lose power, and start again. */
    public void failPower() {
        final int[] all = IntStream.rangeClosed(1, cluster.all().size()).toArray();
        cluster.crash(all).start(all).awaitOneRing().runFor(STARTED);
    }
}
