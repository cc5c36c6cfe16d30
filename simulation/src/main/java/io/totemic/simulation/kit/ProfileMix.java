/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.ClusterSettings;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.FrameStream;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Step;
import io.totemic.simulation.shrink.FaultShrinker;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Draws the whole mix of a profile, whose faults overlap, without its traffic for the protocol. */
final class ProfileMix {

    /** The lengths of a profile's faults were chosen for a cluster that takes over within this time. */
    private static final long PROFILE_TAKEOVER_NS = 2_200_000_000L;

    /** Profiles have seeds without faults. */
    private static final int DRAWS_MAX = 50;

    private final NodeSet all;
    private final long stretch;
    private final Set<NodeId> withLostDisks = new HashSet<>();

    /** For all calls of {@code injectFaults} in one run. */
    ProfileMix(final NodeSet all, final ClusterSettings settings) {
        this.all = all;
        stretch = Math.max(1, settings.takeover().toNanos() / PROFILE_TAKEOVER_NS);
    }

    /** Steps for a run of this length; none if the profile has no fault for it. */
    List<Step> draw(final FaultProfile profile, final SplittableRandom random, final long durationNs) {
        for (int i = 0; i < DRAWS_MAX && all.size() > 1 && durationNs >= stretch; i++) {
            final Scenario drawn = profile.scenario(random.nextLong(), all.size(), durationNs / stretch);
            final boolean isLossy = !drawn.network().equals(LinkConditions.CALM);
            if (!FaultShrinker.faultsOf(drawn).isEmpty() || (isLossy && profile.meanFaultIntervalNs() == 0)) {
                final List<Step> steps = new ArrayList<>();
                if (isLossy) {
                    steps.add(
                            new Step(0, new Action.Degrade(all, all, List.of(FrameStream.values()), drawn.network())));
                }
                for (final Step step : drawn.schedule().steps()) {
                    if (isForUsers(step.action(), profile)) {
                        steps.add(new Step(step.atNs() * stretch, stretched(step.action())));
                    }
                }
                return List.copyOf(steps);
            }
        }
        return List.of();
    }

    /** Applies these steps, and aims half of the pauses and crashes. */
    static void inject(
            final List<Step> steps, final FaultScript script, final Targets targets, final SplittableRandom random) {
        final long beganNs = script.nowNs();
        for (final Step step : steps) {
            script.pass(beganNs + step.atNs() - script.nowNs());
            switch (step.action()) {
                case Action.Pause pause
                when random.nextBoolean() ->
                    script.strike(targets.choose(NodeSet.of(pause.node()), Targets.Effect.PAUSES), 0, pause);
                case Action.Crash crash
                when random.nextBoolean() ->
                    script.strike(targets.choose(NodeSet.of(crash.node()), Targets.Effect.ENDS), 0, crash);
                default -> script.apply(step.action());
            }
        }
    }

    private Action stretched(final Action action) {
        return action instanceof Action.Pause(NodeId node, long durationNs)
                ? new Action.Pause(node, durationNs * stretch)
                : action;
    }

    /**
     * Totemic keeps its promises only while a majority keeps its disks. A node of the previous release would refuse
     * what is new even after the faults, so only the profile that is about builds may start one.
     */
    private boolean isForUsers(final Action action, final FaultProfile profile) {
        return switch (action) {
            case Action.LoseDisk(NodeId node) -> {
                if (withLostDisks.size() < (all.size() - 1) / 2) {
                    withLostDisks.add(node);
                }
                yield withLostDisks.contains(node);
            }
            case Action.Build _ -> profile.equals(FaultProfile.UPGRADE);
            case Action.Send _, Action.LeaveGroup _ -> false;
            default -> !action.isOfMember();
        };
    }
}
