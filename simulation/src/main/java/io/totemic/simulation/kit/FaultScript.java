/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Applies the faults of one call of {@code injectFaults} and writes them down. They are chosen while the cluster runs,
 * but what is written names nodes and times, so that it can be replayed, shrunk and pasted.
 */
final class FaultScript {

    /** A fault waits this long for the call or step that it is aimed at. */
    static final Duration AIM_WITHIN = Duration.ofMillis(1_500);

    private static final long MS = 1_000_000L;
    private static final long LOOK_NS = 50 * MS;

    private final SimulatedCluster cluster;
    private final long seed;
    private final long beganNs;
    private final long endNs;
    private final List<Step> steps = new ArrayList<>();

    FaultScript(final SimulatedCluster cluster, final long seed, final Duration duration) {
        this.cluster = cluster;
        this.seed = seed;
        beganNs = nowNs();
        endNs = beganNs + duration.toNanos();
    }

    long nowNs() {
        return cluster.now().toNanos();
    }

    long leftNs() {
        return endNs - nowNs();
    }

    /** What has been applied so far, timed from the beginning of the call. */
    Scenario scenario() {
        return new Scenario(
                seed,
                cluster.all().size(),
                endNs - beganNs,
                LinkConditions.CALM,
                new TreeMap<>(),
                0,
                new Schedule(steps));
    }

    /** Lets time pass, but not beyond the end. It stops at a whole millisecond, where a replay need not stop. */
    void pass(final long durationNs) {
        if (durationNs > 0) {
            cluster.at(Duration.ofNanos(Math.min(endNs, Math.ceilDiv(nowNs() + durationNs, MS) * MS)));
        }
    }

    /** Lets time pass until all nodes that are up are one ring, or for this long. */
    void awaitOneRing(final long atMostNs) {
        final long untilNs = Math.min(endNs, nowNs() + atMostNs);
        while (nowNs() < untilNs && !cluster.isOneRing()) {
            pass(Math.min(LOOK_NS, untilNs - nowNs()));
        }
    }

    /** A pasted statement begins with {@code at}, which runs what is due at this instant. */
    private void catchUp() {
        cluster.at(cluster.now());
    }

    void apply(final Action action) {
        catchUp();
        steps.add(new Step(nowNs() - beganNs, action));
        perform(action);
    }

    /**
     * Applies a fault just after the node has passed the site of the target. It does not wait for that if less than
     * {@code neededNs} might then be left.
     */
    void strike(final Targets.Target target, final long neededNs, final Action fault) {
        catchUp();
        final long fromNs = nowNs() - beganNs;
        final int before = steps.size();
        if (target.end() != null && leftNs() >= AIM_WITHIN.toNanos() + neededNs) {
            final Ambush ambush = new Ambush(target, this::nowNs);
            try {
                cluster.runTo(target.node(), ambush, AIM_WITHIN);
            } finally {
                // A stall alone may make the test fail.
                ambush.awaited().forEach(aim -> steps.add(new Step(fromNs, aim)));
            }
            if (target.isInFlight() && steps.size() > before) {
                steps.add(new Step(fromNs, Action.Await.restOfInstant(target.node())));
                perform(steps.getLast().action());
            }
        }
        steps.add(new Step(steps.size() > before ? fromNs : nowNs() - beganNs, fault));
        perform(fault);
    }

    /** Does what the statements of this scenario would do. */
    void replay(final Scenario scenario) {
        steps.addAll(scenario.schedule().steps());
        boolean isAimed = false;
        for (final Step step : scenario.schedule().steps()) {
            if (!isAimed) {
                cluster.at(Duration.ofNanos(beganNs + step.atNs()));
            }
            isAimed = step.action() instanceof Action.Await;
            perform(step.action());
        }
    }

    private void perform(final Action action) {
        switch (action) {
            case Action.Await aim
            when aim.isCall() -> cluster.stallAfterCall(aim.node().value(), aim.name(), aim.times());
            case Action.Await aim when aim.isRestOfInstant() -> cluster.runFor(Duration.ZERO);
            case Action.Await aim -> cluster.runToStep(aim.node().value(), aim.name(), aim.times(), AIM_WITHIN);
            case Action.Pause(NodeId node, long durationNs) ->
                cluster.pause(node.value(), Duration.ofNanos(durationNs));
            case Action.Kill(NodeId node) -> cluster.kill(node.value());
            case Action.HandOver(NodeId node) -> cluster.leave(node.value());
            case Action.Deploy(NodeId node, boolean isNew) -> cluster.versions().install(node, isNew);
            default -> cluster.act(action);
        }
    }
}
