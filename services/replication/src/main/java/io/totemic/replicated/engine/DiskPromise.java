/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.Level;
import io.totemic.protocol.MixedWith;
import io.totemic.protocol.NodeSet;
import io.totemic.replicated.ReplicatedStateMachine.Answer;
import io.totemic.replicated.ReplicatedStateMachine.Done;
import io.totemic.replicated.ReplicatedStateMachine.Refused;
import io.totemic.replicated.ReplicatedStateMachine.TryAgain;
import io.totemic.replicated.ReplicatedStateMachine.Unknown;
import io.totemic.replicated.engine.core.Replica;
import io.totemic.replicated.engine.core.Standing;
import java.util.Optional;

/**
 * Keeps a replica with durable settings from confirming the writes of its application while the state is only in
 * memory. Part of the actor. Source: {@code docs/decisions/0169-durable-means-durable.md}.
 */
record DiskPromise(Replica core, StartingReplica.Resources resources) {
    private static final String BECOMING_DURABLE = "the state is about to become durable";

    /** A keeper has a disk for any state, and promises nothing by that. */
    private boolean isBroken() {
        return !core.rounds().isDurable() && resources.turn() != null && !resources.isKept() && !isBesideRelease06();
    }

    /** There {@code of} means memory, and a service that uses it must go on serving while it is upgraded. */
    @MixedWith(Level.V0_6)
    private boolean isBesideRelease06() {
        return !core.level().keepsDiskPromises();
    }

    /** Why a write is not sent; empty if it may be. */
    <R> Optional<Answer<R>> refusal() {
        if (core.standing() != Standing.SERVING || !isBroken()) {
            return Optional.empty();
        }
        return Optional.of(
                core.rounds().nodesInMemory().isEmpty() ? new TryAgain<>(reason()) : new Refused<>(reason()));
    }

    /** A write may have waited for a round, which has then left the state in memory. */
    <R> Answer<R> checked(final Answer<R> answer) {
        return answer instanceof Done<R> && isBroken() ? new Unknown<>(reason()) : answer;
    }

    /** What the log says after a round that has left the state in memory; empty if the next one will mend that. */
    Optional<String> warning() {
        final NodeSet others = core.rounds().nodesInMemory();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                isBesideRelease06()
                        ? "the state is in memory only, until " + Reasons.has(others)
                                + " release 0.7 and durable settings"
                        : reason());
    }

    private String reason() {
        final NodeSet others = core.rounds().nodesInMemory();
        return others.isEmpty()
                ? BECOMING_DURABLE
                : "writes are refused, because the state is durable in the settings of this node, but "
                        + Reasons.has(others) + " opened it with ofInMemory. Give all nodes the same settings";
    }
}
