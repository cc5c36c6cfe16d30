/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.List;

/** The result of a reload that an operator requested. */
public sealed interface ReloadResult {

    /**
     * All members have changed to their files, at the same place in the order.
     *
     * @param absent nodes of the nodelist that are not members; they read their files when they are back
     */
    record Made(NodeSet absent) implements ReloadResult {}

    /** No member has changed anything. Each reason is one line, and starts with the node that gave it. */
    record Refused(List<String> reasons) implements ReloadResult {
        public Refused {
            reasons = List.copyOf(reasons);
        }
    }

    /** This node has changed nothing, but another attempt may succeed. */
    record TryAgain(String why) implements ReloadResult {}
}
