/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** Futures, deadlines and threads that nodes and clients share. Internal, and free of Pekko. */
package io.totemic.async;
