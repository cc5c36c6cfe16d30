/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.application;

/** A fault or a procedure. It begins in a healthy cluster, and a {@link Checkpoint} follows it. */
interface Episode {
    /** What an episode acts on. */
    record Cast(Stage stage, Application application, Operator operator, Checkpoint checkpoint, Runnable sideFault) {}

    /** Whether the cluster as it is now allows this episode. */
    default boolean isPossible(final Stage stage) {
        return true;
    }

    void play(Cast cast);
}
