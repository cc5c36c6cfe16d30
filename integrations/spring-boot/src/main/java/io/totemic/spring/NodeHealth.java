/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import io.totemic.client.TotemicClient;
import java.util.Map;

/** The health of a node or a client, for Spring Boot 3 and 4, whose classes for it differ. Never waits. */
record NodeHealth(String status, Map<String, ?> details) {

    static NodeHealth of(final TotemicClient client) {
        return new NodeHealth(
                client.isReady() ? "UP" : "OUT_OF_SERVICE",
                Map.of("server", client.server().orElse("none")));
    }
}
