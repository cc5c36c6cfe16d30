/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.shrink;

import io.totemic.simulation.schedule.Scenario;
import java.util.List;

/**
 * The result of shrinking a failing scenario.
 *
 * @param scenario the smallest failing scenario found
 * @param runs number of runs that were needed
 * @param violations violations of that scenario
 * @param isMinimal whether nothing more could be removed; false if the runs were used up first
 */
public record Shrunk(Scenario scenario, int runs, List<String> violations, boolean isMinimal) {
    public Shrunk {
        violations = List.copyOf(violations);
    }
}
