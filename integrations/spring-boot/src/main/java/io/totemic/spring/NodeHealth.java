/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.async.Hindrance;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/** The health of a node or a client, for Spring Boot 3 and 4, whose classes for it differ. */
record NodeHealth(String status, Map<String, ?> details) {

    static final String UP = "UP";
    static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";
    static final String DOWN = "DOWN";

    /**
     * The health of an application in which these annotated methods get no further. A subscriber that fails does not
     * change the status, because one bad event would take all instances out of service.
     */
    NodeHealth without(final Map<String, Hindrance> hindered) {
        final Map<String, String> stopped = new TreeMap<>();
        final Map<String, String> failing = new TreeMap<>();
        hindered.forEach(
                (method, why) -> (why.kind() == Hindrance.Kind.FAILING ? failing : stopped).put(method, why.reason()));
        final Map<String, Object> all = new LinkedHashMap<>(details);
        if (!stopped.isEmpty()) {
            all.put("stopped", stopped);
        }
        if (!failing.isEmpty()) {
            all.put("failing", failing);
        }
        return new NodeHealth(status.equals(UP) && !stopped.isEmpty() ? OUT_OF_SERVICE : status, all);
    }
}
