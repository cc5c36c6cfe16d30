/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.Capabilities;
import java.util.List;
import java.util.ListIterator;
import java.util.SplittableRandom;

/**
 * Draws the build of each node: one that does not report its capabilities, the current one, or one of two that have
 * more capabilities. Half of the starts draw again, so that nodes are upgraded and downgraded. Single-use.
 */
final class MixedBuilds {

    /**
     * Capabilities that no build has: the last of the 32 that fit into the header of a frame, and the first beyond
     * them.
     */
    private static final int LATER = Capabilities.NUMBER_MAX;

    private static final int MUCH_LATER = 32;

    private static final List<Capabilities> BUILDS = List.of(
            Capabilities.NONE,
            Capabilities.OWN,
            Capabilities.OWN.plus(LATER),
            Capabilities.OWN.plus(LATER).plus(MUCH_LATER));

    private final SplittableRandom random;

    MixedBuilds(final SplittableRandom random) {
        this.random = random;
    }

    /** Inserts a build before some of the starts in {@code steps}. */
    void addTo(final List<Step> steps) {
        final ListIterator<Step> each = steps.listIterator();
        while (each.hasNext()) {
            final Step step = each.next();
            if (step.action() instanceof Action.Start start && random.nextBoolean()) {
                each.previous();
                each.add(new Step(
                        step.atNs(), new Action.Build(start.node(), BUILDS.get(random.nextInt(BUILDS.size())))));
                each.next();
            }
        }
    }
}
