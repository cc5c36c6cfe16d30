/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.tla;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The result of TLC.
 *
 * @param isFinished whether TLC has checked all states, or has found a violation
 * @param distinctStates number of states that it found
 * @param violated the invariant or property that is violated; empty if all hold
 * @param output everything that it printed
 */
record TlcOutcome(boolean isFinished, long distinctStates, String violated, String output) {

    private static final Pattern STATES = Pattern.compile("([0-9,]+) distinct states found");
    private static final Pattern VIOLATED =
            Pattern.compile("Error: (?:Invariant|Action property|Property) ([^ ]+) is violated");
    private static final String COMPLETE = "Model checking completed. No error has been found.";

    /** Parses the output of TLC. */
    static TlcOutcome read(final String output) {
        long states = 0;
        final Matcher found = STATES.matcher(output);
        while (found.find()) {
            states = Long.parseLong(found.group(1).replace(",", ""));
        }
        final Matcher violated = VIOLATED.matcher(output);
        final String name = violated.find() ? violated.group(1) : "";
        return new TlcOutcome(output.contains(COMPLETE) || !name.isEmpty(), states, name, output);
    }

    /** Whether this is the result that {@code run} must have. */
    boolean isAsExpectedOf(final ModelRun run) {
        return isFinished && violated.equals(run.violated());
    }
}
