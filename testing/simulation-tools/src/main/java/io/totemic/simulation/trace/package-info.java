/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Traces as files. Simulated runs and real nodes write one format, which is read into the traces that the checkers use.
 * Start at {@code TraceReader} and {@code TraceCheck}.
 */
package io.totemic.simulation.trace;
