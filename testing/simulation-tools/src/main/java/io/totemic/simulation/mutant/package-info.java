/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Planted faults: mistakes that an implementation of the protocol can make. Each is put into a copy of the production
 * code, which runs until a checker finds the mistake. Start at {@code MutantRunner}. Production code knows nothing of
 * this.
 */
package io.totemic.simulation.mutant;
