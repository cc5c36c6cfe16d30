/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.Capability;

/**
 * What the replica of a keeper has learnt from the reports of the others. That of an application follows nobody.
 *
 * <p>Source: {@code docs/decisions/0111-keepers.md}.
 */
final class Following {

    private final ReplicaSettings settings;
    private boolean hasSeenRound;
    private boolean hasLeasedReads;
    private boolean hasOnlyKeepers;

    Following(final ReplicaSettings settings) {
        this.settings = settings;
    }

    /** All members of a round have reported. */
    void onReports(final Agreement agreement) {
        hasSeenRound = true;
        hasLeasedReads = settings.isKeeper() && agreement.hasLeasedReads();
        hasOnlyKeepers = agreement.hasOnlyKeepers();
    }

    boolean hasOnlyKeepers() {
        return hasOnlyKeepers;
    }

    /** A keeper that has just started cannot know whether an absent node serves leased reads. */
    boolean awaitsLeases() {
        return hasSeenRound
                ? hasLeasedReads
                : settings.isKeeper() && !settings.policy().mayBeLost();
    }

    /** An older build would take the disk of a keeper for the wish to make the state durable. */
    Provenance reported(final Provenance own, final CurrentRing ring) {
        return settings.isKeeper() && !ring.has(Capability.KEEPERS) && !own.isDurable() ? own.withoutDisk() : own;
    }
}
