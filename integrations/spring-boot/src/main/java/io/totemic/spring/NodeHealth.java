/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.util.Map;
import java.util.TreeMap;

/** The health of a node or a client, for Spring Boot 3 and 4, whose classes for it differ. */
record NodeHealth(String status, Map<String, ?> details) {

    static final String UP = "UP";
    static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";
    static final String DOWN = "DOWN";

    /** The health of an application in which these annotated methods do not run, each for its reason. */
    NodeHealth without(final Map<String, String> stopped) {
        if (stopped.isEmpty()) {
            return this;
        }
        final Map<String, Object> all = new TreeMap<>(details);
        all.put("stopped", stopped);
        return new NodeHealth(status.equals(UP) ? OUT_OF_SERVICE : status, all);
    }
}
