/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** How much of the memory for replicated state is in use. Start at {@link io.totemic.budget.BudgetUse}. */
package io.totemic.budget;
