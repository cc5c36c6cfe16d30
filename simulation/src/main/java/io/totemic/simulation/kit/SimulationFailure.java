/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

/** Thrown when a simulated test has failed. */
public final class SimulationFailure extends AssertionError {
    private static final long serialVersionUID = 1L;

    private String explanation = "";

    SimulationFailure(final String message, final Throwable cause) {
        super(message, cause);
    }

    /** A test is repeated only after it has thrown this and cleaned up, so the explanation comes later. */
    void explain(final String text) {
        explanation = "\n" + text;
    }

    @Override
    public String getMessage() {
        return super.getMessage() + explanation;
    }
}
