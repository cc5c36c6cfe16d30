/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import java.util.Map;

/** Names a state in a sentence, as its user knows it. */
final class StateNames {
    private static final Map<String, String> NOUNS = Map.of(
            "totemic.map/",
            "map",
            "totemic.locks/",
            "lock table",
            "totemic.queue/",
            "queue",
            "totemic.topic/",
            "topic");

    private StateNames() {}

    static String of(final String group) {
        final int nameAt = group.indexOf('/') + 1;
        final String noun = NOUNS.get(group.substring(0, nameAt));
        return noun == null ? "the state " + group : "the " + noun + " " + group.substring(nameAt);
    }
}
