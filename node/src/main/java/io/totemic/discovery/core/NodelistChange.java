/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery.core;

import io.totemic.protocol.NodeId;
import java.util.SortedMap;

/**
 * Another nodelist.
 *
 * @param isForAll whether it is to be proposed to all members; otherwise only this node changes
 */
public record NodelistChange(SortedMap<NodeId, ListedNode> nodes, boolean isForAll) {}
