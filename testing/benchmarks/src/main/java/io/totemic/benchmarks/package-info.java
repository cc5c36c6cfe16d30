/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * {@code totemic bench}: the scenarios of the module system-tests, and measurements. Start at {@code Bench}.
 */
package io.totemic.benchmarks;
