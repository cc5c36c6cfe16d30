/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Faults of nodes and clients that several histories draw. Start at {@code Sickness}. Must not depend on any history.
 */
package io.totemic.simulation.faults;
