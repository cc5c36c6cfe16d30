/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.simulation.schedule.Action;
import io.totemic.simulation.schedule.FaultKind;
import io.totemic.simulation.schedule.FaultProfile;
import io.totemic.simulation.schedule.LinkConditions;
import io.totemic.simulation.schedule.Scenario;
import io.totemic.simulation.schedule.Schedule;
import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Draws outages of one node at a time, which last until the others have taken over its work. Most bugs of applications
 * need just that, but the faults of a profile are shorter or overlap, so that often no node works at all.
 */
final class Outages {

    private static final int AIMED_CALLS_MAX = 8;

    private final List<FaultKind> kinds;
    private final NodeSet all;
    private final long takeoverNs;

    /** The other nodes need {@code takeover} to form a ring without a silent node. */
    Outages(final FaultProfile profile, final NodeSet all, final Duration takeover) {
        kinds = Stream.of(FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.CRASH)
                .filter(kind -> profile.weights().getOrDefault(kind, 0) > 0)
                .toList();
        this.all = all;
        takeoverNs = takeover.toNanos();
    }

    /** Whether the profile has such faults, the other nodes are a majority, and there is time for one outage. */
    boolean fitInto(final Duration duration) {
        return !kinds.isEmpty() && all.size() > 2 && duration.toNanos() > 2 * takeoverNs;
    }

    Scenario draw(final long seed, final Duration duration) {
        final SplittableRandom random = new SplittableRandom(seed);
        final List<Step> steps = new ArrayList<>();
        final long durationNs = duration.toNanos();
        long atNs = random.nextLong(takeoverNs);
        while (atNs + takeoverNs < durationNs) {
            final NodeId node = all.asList().get(random.nextInt(all.size()));
            final long lengthNs = takeoverNs + random.nextLong(takeoverNs / 10, takeoverNs / 2);
            // The fault may begin late, because it waits for a call.
            final long endNs = Math.min(durationNs, atNs + InjectedFaults.AIM_WITHIN.toNanos() + lengthNs);
            steps.add(new Step(atNs, new Action.AwaitCalls(node, 1 + random.nextInt(AIMED_CALLS_MAX))));
            switch (kinds.get(random.nextInt(kinds.size()))) {
                case PAUSE -> steps.add(new Step(atNs, new Action.Pause(node, lengthNs)));
                case PARTITION -> {
                    steps.add(new Step(atNs, new Action.Partition(List.of(NodeSet.of(node), all.minus(node)))));
                    steps.add(new Step(endNs, new Action.Join()));
                }
                default -> {
                    steps.add(new Step(atNs, new Action.Crash(node)));
                    steps.add(new Step(endNs, new Action.Start(node)));
                }
            }
            atNs = endNs + random.nextLong(takeoverNs / 2);
        }
        return new Scenario(seed, all.size(), durationNs, LinkConditions.CALM, new TreeMap<>(), 0, new Schedule(steps));
    }
}
