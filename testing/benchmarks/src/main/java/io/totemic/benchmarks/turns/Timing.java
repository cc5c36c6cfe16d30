/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

/**
 * How long entrants run.
 *
 * @param warmUpS of a JVM before its first turn
 * @param seconds of each case in a turn
 */
public record Timing(double warmUpS, double seconds) {}
