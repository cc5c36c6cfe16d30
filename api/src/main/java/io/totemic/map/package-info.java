/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * A map that all nodes of a cluster share, and that only the part with quorum changes. Start at {@code ReplicatedMap}.
 */
package io.totemic.map;
