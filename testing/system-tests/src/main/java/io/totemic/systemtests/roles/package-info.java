/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Roles on real processes. */
package io.totemic.systemtests.roles;
