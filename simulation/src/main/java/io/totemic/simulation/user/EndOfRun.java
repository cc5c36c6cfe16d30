/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

/** Ends a thread that is still waiting when its test is over. */
final class EndOfRun extends Error {
    private static final long serialVersionUID = 1L;

    EndOfRun() {
        super("the simulated test is over", null, false, false);
    }
}
