/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.node;

import io.totemic.membership.core.MembershipSettings;
import java.time.Duration;

/**
 * Changes the consensus timeout of a running node. A longer one applies at once. A shorter one applies only when no
 * other member can still hold a quorum lease that is longer: one old timeout after all members know the new one. Until
 * then this node waits as long as before, for nodes that it would exclude.
 */
final class ConsensusChange {

    private MembershipSettings wanted;
    private long appliedNs;

    ConsensusChange(final MembershipSettings settings) {
        wanted = settings;
        appliedNs = settings.consensusNs();
    }

    /** The settings to apply now, when {@code next} are wanted. */
    MembershipSettings onWanted(final MembershipSettings next) {
        wanted = next;
        appliedNs = Math.max(appliedNs, next.consensusNs());
        return next.withConsensus(appliedNs);
    }

    /** All members know the timeout that is wanted. Returns when to call {@link #onDue}; zero for never. */
    Duration onTold(final long consensusNs) {
        final boolean isShorter = consensusNs == wanted.consensusNs() && consensusNs < appliedNs;
        return isShorter ? Duration.ofNanos(appliedNs) : Duration.ZERO;
    }

    /** The leases that were longer have ended. Returns the settings to apply now. */
    MembershipSettings onDue() {
        appliedNs = wanted.consensusNs();
        return wanted;
    }
}
