/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Who holds a lock and who waits for it, and what follows for the owners on one node. Without clock, I/O or actors. */
package io.totemic.lock.core;
