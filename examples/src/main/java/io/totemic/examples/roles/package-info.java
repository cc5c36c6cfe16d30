/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Imports for six regions, spread over the nodes, each with a standby. */
package io.totemic.examples.roles;
