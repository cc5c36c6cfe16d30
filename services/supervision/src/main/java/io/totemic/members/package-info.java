/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The nodes of a cluster with their attributes, as one sequence of views. Start at {@code Members}. */
package io.totemic.members;
