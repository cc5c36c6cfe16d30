/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

/**
 * On whose behalf code runs. Tasks, timers, actors and threads inherit the context in which they are created.
 *
 * @param owner null outside of all processes
 * @param isUser whether the code is the user's, and may therefore block
 */
record Context(Owner owner, boolean isUser) {

    static final Context SIMULATOR = new Context(null, false);
    static final Context TEST = new Context(null, true);

    String name() {
        return owner == null ? "test" : owner.name();
    }

    boolean hasReached(final Owner.Phase phase) {
        return owner != null && owner.phase().compareTo(phase) >= 0;
    }
}
