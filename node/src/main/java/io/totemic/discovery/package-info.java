/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Finds the nodes of a cluster in DNS, before a node starts and while it runs. Start at {@code DiscoveryActor}; its
 * core is {@code core.NodeDiscovery}.
 */
package io.totemic.discovery;
