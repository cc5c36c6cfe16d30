/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/** Acts on a node for clients: keeps their sessions, and makes their calls to maps and lock tables. */
package io.totemic.gateway;
