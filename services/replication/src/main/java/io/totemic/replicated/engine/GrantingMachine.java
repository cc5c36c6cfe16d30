/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

/**
 * Marks a state machine that gives things to replicas without needing their answer, such as locks or jobs. No round
 * waits for a blocked replica that has such a thing, so its own node keeps checking that it responds.
 */
public interface GrantingMachine {

    /** Whether a state whose footprint has no entries has nothing to give, so that it need not be watched. */
    default boolean countsGrants() {
        return false;
    }
}
