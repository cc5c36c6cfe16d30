/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The scenario with clients that take all they can of a node. */
package io.totemic.systemtests.clients;
