/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.harness;

/** The program that benchmarks start their members with. */
public final class BenchProgram {
    public static final String MAIN_CLASS = "io.totemic.benchmarks.Bench";

    private BenchProgram() {}
}
