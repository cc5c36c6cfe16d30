/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.simulation.schedule.Step;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A run as it was when it failed. What cleans up after a test may let its cluster run on. */
record FailedRun(
        SimulatedCluster cluster,
        SimulationFailure failure,
        FailureKind kind,
        Duration at,
        String hash,
        List<Step> applied) {

    /** These differ between runs of a sound test: identities, temporary folders, and the numbers of threads. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|(@|0x)\\p{XDigit}+|\\d{6,}|(pool-|Thread-|#)\\d+");

    /** Whether a repetition with the same seed and faults has gone exactly as this run. */
    boolean isRepeatedBy(final FailedRun other) {
        return kind.equals(other.kind)
                && at.equals(other.at)
                && hash.equals(other.hash)
                && essenceOf(failure.getMessage()).equals(essenceOf(other.failure.getMessage()));
    }

    private static String essenceOf(final String text) {
        return INCIDENTAL.matcher(text).replaceAll("");
    }

    /** The message without its first line, which says how to replay the seed with all its faults. */
    List<String> what() {
        return failure.getMessage()
                .lines()
                .skip(1)
                .takeWhile(line -> !line.startsWith("seed " + cluster.seed() + ", after"))
                .toList();
    }
}
