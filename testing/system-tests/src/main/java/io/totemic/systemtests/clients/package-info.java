/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** The scenarios with clients that come and go, or take all they can of a node. */
package io.totemic.systemtests.clients;
