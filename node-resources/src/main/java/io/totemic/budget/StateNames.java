/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.budget;

/** Names a state in a sentence, as its user knows it. */
final class StateNames {
    private static final String MAP = "totemic.map/";
    private static final String TABLE = "totemic.locks/";

    private StateNames() {}

    static String of(final String group) {
        if (group.startsWith(MAP)) {
            return "the map " + group.substring(MAP.length());
        }
        return group.startsWith(TABLE) ? "the lock table " + group.substring(TABLE.length()) : "the state " + group;
    }
}
