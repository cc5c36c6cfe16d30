/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The plan of who takes which workload, and the steps by which a node follows it. Pure, and not thread-safe. */
package io.totemic.roles.core;
