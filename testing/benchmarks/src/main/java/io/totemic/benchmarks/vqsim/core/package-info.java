/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Scenarios of votes and their text, and the output of {@code corosync-vqsim}. Pure. */
package io.totemic.benchmarks.vqsim.core;
