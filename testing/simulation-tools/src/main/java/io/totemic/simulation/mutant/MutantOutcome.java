/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.mutant;

import java.util.List;

/**
 * The outcome of a mutant.
 *
 * @param mutant the mutant
 * @param killers checkers that found it with the first seed that failed; empty if it survived
 * @param seeds number of seeds that were run, including the one that failed
 * @param evidence the first violation; empty if the mutant survived
 * @param tookNs wall-clock time, including the start of the JVM
 */
public record MutantOutcome(Mutant mutant, List<String> killers, long seeds, String evidence, long tookNs) {

    /** Whether no checker found it. */
    public boolean hasSurvived() {
        return killers.isEmpty();
    }

    /** Whether the mutant was found, or survived, as declared. */
    public boolean isAsDeclared() {
        return hasSurvived() == mutant.isDeclaredToSurvive();
    }

    /** The outcome in words, and whether it is the declared one. */
    public String verdict() {
        if (hasSurvived()) {
            return isAsDeclared() ? "survived as declared" : "SURVIVED";
        }
        return (isAsDeclared() ? "found by " : "FOUND against its declaration by ") + String.join(", ", killers);
    }
}
