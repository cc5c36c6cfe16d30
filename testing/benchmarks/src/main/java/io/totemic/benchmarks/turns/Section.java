/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.util.List;
import java.util.function.Function;

/**
 * A table of {@code docs/reference/benchmarks.md}.
 *
 * @param entrants none of them started
 * @param table makes the table from their figures
 */
public record Section(List<Entrant> entrants, Function<Samples, RivalTable> table) {}
