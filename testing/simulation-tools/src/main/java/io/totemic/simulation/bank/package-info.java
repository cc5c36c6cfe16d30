/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * A bank that works only by transactions, and the checks of what they have seen and done. {@code Bank} is the entry.
 * {@code Ledger} records and judges a history, and needs no cluster.
 */
package io.totemic.simulation.bank;
