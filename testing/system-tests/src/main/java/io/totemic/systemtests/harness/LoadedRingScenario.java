/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import java.util.List;
import picocli.CommandLine.Mixin;

/** Three members under load on a ring that must survive a disturbance: one sequence everywhere, and the same ring. */
public abstract class LoadedRingScenario extends Scenario {

    /** How many members there are. */
    protected static final int NODES = 3;

    @Mixin
    private RingOptions options;

    /** Lines for section totem. */
    protected List<String> totem() {
        return List.of();
    }

    /** Loads the ring, disturbs it, and makes claims about that. */
    protected abstract void disturb(Ring ring, Traffic traffic) throws Exception;

    @Override
    protected final void run() throws Exception {
        try (Ring ring = new Ring(options, NODES, totem().toArray(String[]::new)).withMembers()) {
            final RingLog.Installed before = ring.awaitRing();
            report().say("ring %s formed", before.ringId());
            final Traffic traffic = new Traffic(ring, report());
            disturb(ring, traffic);
            traffic.claimAllInOneSequence();
            final RingLog.Installed after = ring.awaitRing();
            report().claim(before.equals(after), "ring %s before, ring %s after", before.ringId(), after.ringId());
        }
    }
}
