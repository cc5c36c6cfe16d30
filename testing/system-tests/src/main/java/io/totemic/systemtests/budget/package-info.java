/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Nodes with small heaps that are filled until they refuse. Start at {@code BudgetScenario}. */
package io.totemic.systemtests.budget;
