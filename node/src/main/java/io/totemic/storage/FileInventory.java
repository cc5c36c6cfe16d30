/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import io.totemic.annotation.InternalApi;
import io.totemic.protocol.NodeSet;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The durable states that the members of a ring have, whether or not they have opened them.
 *
 * @param files the nodes that have each state file, by its name
 * @param open the nodes that have joined the group of each of those files, by its name
 * @param silent the nodes that have not told, because they could not list their files or were too late
 */
@InternalApi
public record FileInventory(SortedMap<String, NodeSet> files, SortedMap<String, NodeSet> open, NodeSet silent) {

    /** Nobody has a file. */
    public static final FileInventory EMPTY =
            new FileInventory(Collections.emptySortedMap(), Collections.emptySortedMap(), NodeSet.EMPTY);
}
