/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Lets a node without an application hold a replica of each map and lock table of its cluster. */
package io.totemic.keeper;
