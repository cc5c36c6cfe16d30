/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.replicated.core.NewLife;
import java.util.Objects;

/**
 * The settings of a replica.
 *
 * @param replicas number of replicas when all are present; 0 for the number of expected votes
 * @param chunkBytes length of the chunks in which a state is sent to replicas that lack it
 * @param waitingBytesMax maximum bytes of requests that wait to be sent
 * @param heldBackBytesMax maximum bytes of commands that wait for a state; beyond it the replica requests a newer state
 * @param newLife what to do if an absent replica may have the most recent state
 * @param isAlone whether the cluster has only one node, which needs no quorum provider
 * @param hasLeasedReads whether the replica reports in a round only when the leases of earlier rings have ended
 * @param isKeeper whether the replica goes by the settings of the other members
 * @param hasGuests whether the sessions of clients can be guests of the state
 * @param hasEditions whether each round names the edition of the rules of the state in its log
 */
public record ReplicaSettings(
        int replicas,
        int chunkBytes,
        int waitingBytesMax,
        int heldBackBytesMax,
        NewLife newLife,
        boolean isAlone,
        boolean hasLeasedReads,
        boolean isKeeper,
        boolean hasGuests,
        boolean hasEditions) {

    public ReplicaSettings {
        require(replicas >= 0, "replicas", replicas, 0);
        require(chunkBytes >= 1, "chunkBytes", chunkBytes, 1);
        require(waitingBytesMax >= 1, "waitingBytesMax", waitingBytesMax, 1);
        Objects.requireNonNull(newLife, "newLife");
        require(heldBackBytesMax >= 1, "heldBackBytesMax", heldBackBytesMax, 1);
    }

    StatePolicy policy() {
        return StatePolicy.of(newLife);
    }

    private static void require(final boolean isMet, final String name, final int value, final int least) {
        if (!isMet) {
            throw new IllegalArgumentException(name + " is " + value + ", must be at least " + least);
        }
    }
}
