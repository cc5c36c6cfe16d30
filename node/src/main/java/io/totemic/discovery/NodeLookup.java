/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.discovery;

import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.util.SortedMap;

/** Where the nodes of a cluster are listed. */
public interface NodeLookup {

    /**
     * The address of each node; empty if none is listed. Blocks.
     *
     * @throws IOException if there is no answer, or not all of it
     */
    SortedMap<NodeId, String> nodes() throws IOException;
}
