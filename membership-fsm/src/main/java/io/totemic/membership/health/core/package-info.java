/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Finds the node that holds up a ring, and decides how long it stays out. Pure: no clock, I/O or threads. */
package io.totemic.membership.health.core;
