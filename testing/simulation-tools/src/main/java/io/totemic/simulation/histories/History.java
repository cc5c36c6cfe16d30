/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import java.util.List;
import java.util.SortedMap;

/** One run of clients under faults. */
interface History {

    /** Says before {@link #run} how the cluster is configured. A history that is not told assumes plain settings. */
    default void vary(final Variation variation) {}

    /** Runs the history, and returns the violations. */
    List<String> run();

    /** Statistics, by what was counted. */
    SortedMap<String, Long> counts();

    /** How long each fail-over took until the instance was running again, in ns. */
    List<Long> failOversNs();
}
