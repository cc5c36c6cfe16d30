/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

/** Claims did not hold, or a cluster did not get to where a claim begins. */
public final class ScenarioFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** With a sentence for the report. */
    public ScenarioFailure(final String sentence) {
        super(sentence);
    }

    /** With a sentence for the report, and its cause. */
    public ScenarioFailure(final String sentence, final Throwable cause) {
        super(sentence, cause);
    }

    /** Refuses options: throws unless {@code isValid}. */
    public static void unless(final boolean isValid, final String rule) {
        if (!isValid) {
            throw new ScenarioFailure(rule);
        }
    }
}
