/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The memory that all replicated states of a node share. Start at {@code StateBudget}. */
package io.totemic.memory;
