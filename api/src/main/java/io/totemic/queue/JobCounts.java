/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

/**
 * The number of jobs in each state.
 *
 * @param waiting jobs that are not due yet, or are in a back-off
 * @param ready jobs for which no consumer has a free slot
 */
public record JobCounts(int waiting, int ready, int claimed, int dead) {}
