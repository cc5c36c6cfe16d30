/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.Totemic;
import io.totemic.client.TotemicClient;
import io.totemic.spi.NodeServices;
import java.util.Map;
import java.util.TreeMap;

/** The health of a node or a client, for Spring Boot 3 and 4, whose classes for it differ. Never waits. */
record NodeHealth(String status, Map<String, ?> details) {

    static NodeHealth of(final TotemicClient client) {
        return new NodeHealth(
                client.isReady() ? "UP" : "OUT_OF_SERVICE",
                Map.of("server", client.server().orElse("none")));
    }

    static NodeHealth of(final Totemic totemic) {
        final Map<String, String> waiting = new TreeMap<>();
        totemic.replicas().status().stream()
                .filter(replica -> !replica.isServing())
                .forEach(replica -> waiting.put(replica.group(), replica.reason()));
        final String whileRunning =
                waiting.isEmpty() && !NodeServices.of(totemic).users().isLeaving() ? "UP" : "OUT_OF_SERVICE";
        return new NodeHealth(
                NodeServices.of(totemic).users().hasEnded() ? "DOWN" : whileRunning,
                Map.of("node", totemic.self().unsigned(), "waiting", waiting));
    }
}
