/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

/** Whether a command that has ended is started again. */
public enum RestartPolicy {

    /** Whatever its exit status is. */
    ALWAYS("always"),

    /** If its exit status is not 0, or if it was unhealthy. */
    ON_FAILURE("on-failure"),

    /** In no case. */
    NEVER("never");

    private final String word;

    RestartPolicy(final String word) {
        this.word = word;
    }

    boolean allowsAfter(final boolean isFailure) {
        return this == ALWAYS || (this == ON_FAILURE && isFailure);
    }

    /** The word on the command line. */
    @Override
    public String toString() {
        return word;
    }
}
