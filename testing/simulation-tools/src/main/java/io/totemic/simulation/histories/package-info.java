/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * What clients of the replicated state machine, the lock and the singleton see under faults, and what they may see:
 * histories of operations with their times, and a linearizability checker that does not depend on how they were
 * recorded. Start at {@code LinearizabilityChecker} for your own histories, and at {@code Histories} for runs over many
 * seeds.
 */
package io.totemic.simulation.histories;
