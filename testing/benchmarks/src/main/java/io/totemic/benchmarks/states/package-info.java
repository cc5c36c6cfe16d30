/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** What a cluster costs for each of thousands of small maps. */
package io.totemic.benchmarks.states;
