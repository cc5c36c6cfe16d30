/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.bank;

import java.util.function.Supplier;

/** A broken promise, which ends the run. Its message begins with the name of the check and a colon. */
public final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Violation(final String message) {
        super(message);
    }

    static void unless(final boolean holds, final Supplier<String> message) {
        if (!holds) {
            throw new Violation(message.get());
        }
    }
}
