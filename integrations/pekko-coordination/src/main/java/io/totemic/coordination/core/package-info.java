/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Which members of a Pekko cluster are to be removed. Without clock, I/O or actors. */
package io.totemic.coordination.core;
