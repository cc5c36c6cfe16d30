/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.members;

import java.util.SortedMap;

/** The message in which a node describes itself. */
record Introduction(String name, String address, long incarnation, SortedMap<String, String> attributes) {

    /** Stands for a message that this node cannot read. */
    static final Introduction UNREADABLE = new Introduction(null, null, 0, null);

    /** Whether no field is missing. */
    boolean hasAllFields() {
        return name != null && address != null && attributes != null;
    }
}
