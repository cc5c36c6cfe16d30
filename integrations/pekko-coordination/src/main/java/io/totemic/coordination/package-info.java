/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Leases and downing for Pekko Cluster, by configuration alone. {@code TotemicLease} lets singletons, shards and the
 * Split Brain Resolver use the locks of Totemic, and {@code TotemicDowning} removes the nodes that are outside the ring
 * with quorum.
 */
package io.totemic.coordination;
