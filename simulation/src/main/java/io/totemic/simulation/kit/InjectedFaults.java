/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.DrivenRun;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** The calls of {@code injectFaults} in one run: draws their faults or replays given ones, and remembers them. */
final class InjectedFaults {

    private static final long NEXT_CALL = 0x9E37_79B9_7F4A_7C15L;
    private static final long SALT = 0x3C6E_F372_FE94_F82BL;

    /** One seed in this many goes on with the whole mix of its profile after its first outage. */
    private static final int MIXED_ONES = 5;

    /**
     * What one call has injected. Its steps are timed from {@code beganNs} on.
     *
     * @param hasRepaired whether the call had to begin by starting nodes
     */
    record Injection(long beganNs, boolean hasRepaired, Scenario scenario) {

        /** Statements that do the same. */
        List<String> statements(final NodeSet all) {
            final List<String> statements = new ArrayList<>();
            if (hasRepaired) {
                statements.add("cluster.start();");
            }
            String aim = "";
            for (final Step step : scenario.schedule().steps()) {
                final String call = (aim.isEmpty() ? at(step.atNs()) : aim) + "." + FaultCalls.of(step.action());
                aim = step.action() instanceof Action.Await ? call : "";
                if (aim.isEmpty()) {
                    statements.add(call + ";");
                }
            }
            if (!aim.isEmpty()) {
                statements.add(aim + ";");
            }
            statements.add(at(scenario.durationNs()) + ".heal().start();");
            return statements;
        }

        private String at(final long atNs) {
            return "cluster." + FaultCalls.call("at", Duration.ofNanos(beganNs + atNs));
        }
    }

    private final SimulatedCluster cluster;
    private final DrivenRun run;
    private final ProfileMix mix;

    /** A test may fail in the middle of a call, which has then injected only some of its faults. */
    private final List<Supplier<Injection>> injections = new ArrayList<>();

    private List<Scenario> given = List.of();

    InjectedFaults(final SimulatedCluster cluster, final DrivenRun run) {
        this.cluster = cluster;
        this.run = run;
        mix = new ProfileMix(cluster.all(), run.settings());
    }

    /** The first calls inject these scenarios, whatever the seed would draw. */
    void replay(final List<Scenario> scenarios) {
        given = scenarios;
    }

    List<Injection> injections() {
        return injections.stream().map(Supplier::get).toList();
    }

    void inject(final FaultProfile profile, final Duration duration) {
        final int call = injections.size();
        final Duration began = cluster.now();
        final FaultScript script = new FaultScript(cluster, cluster.seed(), duration);
        final boolean isAnyDown = !cluster.up().equals(cluster.all());
        final Runnable faults =
                call < given.size() ? () -> script.replay(given.get(call)) : plan(script, profile, duration, call);
        injections.add(() -> new Injection(began.toNanos(), isAnyDown, script.scenario()));
        if (isAnyDown) {
            cluster.start();
        }
        faults.run();
        cluster.at(began.plus(duration)).heal().start();
    }

    /** Refuses a call that could inject nothing, before it changes anything. */
    private Runnable plan(
            final FaultScript script, final FaultProfile profile, final Duration duration, final int call) {
        final long seed = cluster.seed() + call * NEXT_CALL;
        final SplittableRandom random = new SplittableRandom(seed ^ SALT);
        final Targets targets = new Targets(run, seed, random);
        final Outages outages = new Outages(script, targets, random, profile, cluster.all(), run.settings());
        if (duration.compareTo(outages.shortestRun()) < 0) {
            throw new IllegalArgumentException("in " + duration.toMillis() + " ms no node would notice a fault of the"
                    + " profile " + profile.name() + ": give injectFaults at least "
                    + outages.shortestRun().toMillis() + " ms");
        }
        final List<Step> onlyMix = outages.exist() ? List.of() : mix.draw(profile, random, duration.toNanos());
        if (!outages.exist() && onlyMix.isEmpty()) {
            throw new IllegalArgumentException("the profile " + profile.name() + " has no fault for a cluster of "
                    + cluster.all().size() + ": use FaultProfile.DEFAULT, or runFor to let time pass without faults");
        }
        return () -> {
            run.userCode().ifPresent(code -> code.aim().observe(targets));
            try {
                if (outages.exist()) {
                    draw(script, profile, targets, outages, random, Math.floorMod(seed, MIXED_ONES) == 0);
                } else {
                    ProfileMix.inject(onlyMix, script, targets, random);
                }
            } finally {
                run.userCode().ifPresent(code -> code.aim().observe(null));
            }
        };
    }

    private void draw(
            final FaultScript script,
            final FaultProfile profile,
            final Targets targets,
            final Outages outages,
            final SplittableRandom random,
            final boolean isMixed) {
        outages.leadIn();
        final List<NodeId> outdated = cluster.versions().outdated();
        if (outdated.isEmpty()) {
            outages.drawFirst();
        } else {
            new RollingDeploy(script, targets, outages, random).inject(outdated, profile);
        }
        if (isMixed) {
            ProfileMix.inject(mix.draw(profile, random, script.leftNs()), script, targets, random);
        }
        boolean hasTime = !isMixed || cluster.all().size() == 1;
        while (hasTime) {
            hasTime = outages.drawNext(0);
        }
    }
}
