/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Adds up what the states of a cluster need. Entry class: {@code Ledger}. No clock, no I/O, no actors. */
package io.totemic.memory.core;
