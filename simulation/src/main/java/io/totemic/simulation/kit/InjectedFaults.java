/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/** The calls of {@code injectFaults} in one run: draws their faults or replays given ones, and remembers them. */
final class InjectedFaults {

    /** A fault waits this long for the call that it is aimed at. */
    static final Duration AIM_WITHIN = Duration.ofMillis(500);

    private static final long NEXT_CALL = 0x9E37_79B9_7F4A_7C15L;
    private static final int AIMED_CALLS_MAX = 3;

    /** What one call has injected. Its steps are timed from {@code beganNs} on. */
    record Injection(long beganNs, Scenario scenario) {

        /** Statements that do the same. */
        List<String> statements(final NodeSet all) {
            final List<String> statements = new ArrayList<>();
            if (!scenario.network().equals(LinkConditions.CALM)) {
                statements.add("cluster." + FaultCalls.call("degrade", all, all, scenario.network()) + ";");
            }
            String aim = "";
            for (final Step step : scenario.schedule().steps()) {
                final String call = (aim.isEmpty() ? at(step.atNs()) : aim) + "." + FaultCalls.of(step.action());
                aim = step.action() instanceof Action.AwaitCalls ? call : "";
                if (aim.isEmpty()) {
                    statements.add(call + ";");
                }
            }
            statements.add(at(scenario.durationNs()) + ".heal().start();");
            return statements;
        }

        private String at(final long atNs) {
            return "cluster." + FaultCalls.call("at", Duration.ofNanos(beganNs + atNs));
        }
    }

    private final SimulatedCluster cluster;
    private final Duration takeover;
    private final List<Injection> injections = new ArrayList<>();
    private final Set<NodeId> withLostDisks = new HashSet<>();
    private List<Scenario> given = List.of();

    InjectedFaults(final SimulatedCluster cluster, final Duration takeover) {
        this.cluster = cluster;
        this.takeover = takeover;
    }

    /** The first calls inject these scenarios, whatever the seed would draw. */
    void replay(final List<Scenario> scenarios) {
        given = scenarios;
    }

    List<Injection> injections() {
        return injections;
    }

    void inject(final FaultProfile profile, final Duration duration, final boolean hasThreads) {
        final int call = injections.size();
        final Duration began = cluster.now();
        final Scenario scenario = call < given.size() ? given.get(call) : draw(profile, duration, hasThreads);
        injections.add(new Injection(began.toNanos(), scenario));
        if (!scenario.network().equals(LinkConditions.CALM)) {
            cluster.degrade(cluster.all(), cluster.all(), scenario.network());
        }
        boolean isAimed = false;
        for (final Step step : scenario.schedule().steps()) {
            if (!isAimed) {
                cluster.at(began.plusNanos(step.atNs()));
            }
            isAimed = step.action() instanceof Action.AwaitCalls;
            if (step.action() instanceof Action.AwaitCalls aim) {
                cluster.runToCall(aim.node().value(), aim.calls(), AIM_WITHIN);
            } else {
                cluster.act(step.action());
            }
        }
        cluster.at(began.plus(duration)).heal().start();
    }

    private Scenario draw(final FaultProfile profile, final Duration duration, final boolean hasThreads) {
        final long seed = cluster.seed() + injections.size() * NEXT_CALL;
        final Outages outages = new Outages(profile, cluster.all(), takeover);
        if (hasThreads && seed % 2 == 0 && outages.fitInto(duration)) {
            return outages.draw(seed, duration);
        }
        final Scenario drawn = profile.scenario(seed, cluster.all().size(), duration.toNanos());
        final List<Step> steps = new ArrayList<>(drawn.schedule().steps());
        // Users have members of their own.
        steps.removeIf(step -> step.action().isOfMember() || !isSurvivable(step.action(), profile));
        if (!hasThreads) {
            return drawn.with(new Schedule(steps));
        }
        steps.removeIf(step -> isTraffic(step.action()));
        return aimed(drawn.with(new Schedule(steps)), new SplittableRandom(seed));
    }

    /**
     * Totemic keeps its promises only while a majority keeps its disks. A node of the previous release would refuse
     * what is new even after the faults, so only the profile that is about builds may start one.
     */
    private boolean isSurvivable(final Action action, final FaultProfile profile) {
        if (action instanceof Action.LoseDisk lose) {
            if (withLostDisks.size() < (cluster.all().size() - 1) / 2) {
                withLostDisks.add(lose.node());
            }
            return withLostDisks.contains(lose.node());
        }
        return !(action instanceof Action.Build) || profile.equals(FaultProfile.UPGRADE);
    }

    /** An application with threads makes its own traffic. */
    private static boolean isTraffic(final Action action) {
        return action instanceof Action.Send || action instanceof Action.LeaveGroup;
    }

    /** Code takes no virtual time between two calls, so a fault at a random time would never fall there. */
    private static Scenario aimed(final Scenario scenario, final SplittableRandom random) {
        final List<Step> steps = new ArrayList<>();
        for (final Step step : scenario.schedule().steps()) {
            victimOf(step.action())
                    .filter(node -> random.nextInt(4) > (step.action() instanceof Action.Pause ? 0 : 1))
                    .ifPresent(node -> steps.add(
                            new Step(step.atNs(), new Action.AwaitCalls(node, 1 + random.nextInt(AIMED_CALLS_MAX)))));
            steps.add(step);
        }
        return scenario.with(new Schedule(steps));
    }

    private static Optional<NodeId> victimOf(final Action action) {
        return switch (action) {
            case Action.Pause pause -> Optional.of(pause.node());
            case Action.Crash crash -> Optional.of(crash.node());
            case Action.Partition partition ->
                partition.parts().stream()
                        .filter(part -> !part.isEmpty())
                        .min(Comparator.comparingInt(NodeSet::size))
                        .map(part -> part.asList().get(0));
            default -> Optional.empty();
        };
    }
}
