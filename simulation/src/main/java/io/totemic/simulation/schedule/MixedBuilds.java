/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.schedule;

import io.totemic.protocol.Level;
import java.util.List;
import java.util.ListIterator;
import java.util.SplittableRandom;

/**
 * Draws the build of each node: the previous release or the current one. Half of the starts draw again, so that nodes
 * are upgraded and downgraded. Single-use.
 */
final class MixedBuilds {

    /** One draw in this many is the previous release. */
    private static final int PREVIOUS_IN = 4;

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
                final Level level = random.nextInt(PREVIOUS_IN) == 0 ? PreviousRelease.LEVEL : Level.CURRENT;
                each.add(new Step(step.atNs(), new Action.Build(start.node(), level)));
                each.next();
            }
        }
    }
}
