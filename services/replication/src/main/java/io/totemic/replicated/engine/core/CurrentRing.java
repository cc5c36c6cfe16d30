/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.RingId;
import io.totemic.protocol.group.GroupConfiguration;

/** What a replica knows of the ring that it is on. */
final class CurrentRing {

    private final ReplicaSettings settings;
    private GroupConfiguration configuration;
    private boolean isTransitional;
    private long leastSeq;

    CurrentRing(final ReplicaSettings settings) {
        this.settings = settings;
    }

    void onConfiguration(final GroupConfiguration next) {
        isTransitional = !next.isRegular();
        configuration = isTransitional ? configuration : next;
    }

    /** The last regular configuration; null before the first. */
    GroupConfiguration configuration() {
        return configuration;
    }

    RingId id() {
        return configuration == null ? null : configuration.ringId();
    }

    /** Whether the ring has ended, and the next one has not begun. */
    boolean isTransitional() {
        return isTransitional;
    }

    long leastSeq() {
        return leastSeq;
    }

    void onLeastSeq(final long seq) {
        leastSeq = seq;
    }

    /** Whether absent nodes may have been on a ring with a greater sequence, which no member has met. */
    boolean mayBeOutnumbered() {
        return leastSeq != 0 && RingId.isYounger(leastSeq, id().seq());
    }

    /** Whether there is a quorum provider. Without one, each part of a partition would be quorate. */
    boolean hasProvider() {
        return settings.isAlone()
                || configuration == null
                || configuration.verdict().expectedVotes() > 0;
    }

    boolean isQuorate() {
        return configuration != null && configuration.verdict().isQuorate() && hasProvider();
    }

    int replicas() {
        if (settings.replicas() > 0) {
            return settings.replicas();
        }
        final int expectedVotes = configuration.verdict().expectedVotes();
        // Nodes may have been added since this one was started.
        return settings.isAlone() ? Math.max(1, expectedVotes) : expectedVotes;
    }

    /** Why requests are refused while it is not quorate. */
    ReplicaEffect.Refusal notQuorate() {
        return hasProvider() ? ReplicaEffect.Refusal.NOT_QUORATE : ReplicaEffect.Refusal.NO_PROVIDER;
    }
}
