/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */

/** What runs a map on a node. Internal: start at {@link io.totemic.map.engine.MapType}. */
package io.totemic.map.engine;
