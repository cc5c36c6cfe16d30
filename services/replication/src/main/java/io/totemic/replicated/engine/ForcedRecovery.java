/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Effects;
import io.totemic.protocol.RareBranch;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.ReplicaEffect;
import io.totemic.replicated.engine.core.Standing;
import io.totemic.spi.NodeServices;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Passes an operator's request for a recovery to the replica. Beside a ring that is not primary, another ring may have
 * been quorate until now, and may have begun a later life. The recovery then waits for a ring with a later sequence.
 */
final class ForcedRecovery {
    /** A ring of this age serves, so that the recoveries of several states do not end each other's rings. */
    private static final long RING_AGE_MAX_MS = 5_000;

    private final NodeServices services;
    private final Replica core;
    private final List<CompletableFuture<Boolean>> waiting = new ArrayList<>();
    private GroupConfiguration ring;
    private long leastRingSeq;

    ForcedRecovery(final NodeServices services, final Replica core) {
        this.services = services;
        this.core = core;
    }

    void onRing(final GroupConfiguration configuration) {
        ring = configuration;
    }

    /** Completes the future with whether the members were waiting for a recovery. */
    void onRequest(final CompletableFuture<Boolean> isNeeded, final Effects<ReplicaEffect> out) {
        final long now = services.calendar().seqOfNow();
        if (core.standing() == Standing.FORGOTTEN
                && !services.primaryRule().isPrimary(ring.nodes(), ring.verdict())
                && now - ring.ringId().seq() > RING_AGE_MAX_MS) {
            RareBranch.RECOVERY_AWAITS_YOUNGER_RING.reach();
            waiting.add(isNeeded);
            leastRingSeq = now;
            services.renewRing(ring.ringId(), now);
        } else {
            isNeeded.complete(core.onBegin(out));
        }
    }

    /** The least sequence of a ring on which the replica may report. */
    long leastRingSeq() {
        return Math.max(leastRingSeq, services.calendar().leastSeq());
    }

    /** Called after each input. */
    void resume(final Effects<ReplicaEffect> out) {
        if (waiting.isEmpty()) {
            return;
        }
        final boolean isDecided = switch (core.standing()) {
            case BETWEEN_RINGS, CATCHING_UP -> false;
            case FORGOTTEN -> core.ring().seq() >= leastRingSeq;
            case SERVING, SUSPENDED -> true;
        };
        if (isDecided) {
            end(core.onBegin(out));
        }
    }

    /** Answers the requests that wait. */
    void end(final boolean wasNeeded) {
        waiting.forEach(each -> each.complete(wasNeeded));
        waiting.clear();
    }
}
