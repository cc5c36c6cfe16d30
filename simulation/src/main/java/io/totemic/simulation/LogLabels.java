/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.protocol.NodeId;
import java.math.BigDecimal;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/** All simulated nodes log on one thread, so the MDC says which node a line is from, and at what virtual time. */
final class LogLabels {
    private static final String NODE = "simulatedNode";
    private static final String TIME = "simulatedTime";

    /** Labels are made for each task, which would slow the runs whose log nobody reads. */
    private final boolean isLogged = LoggerFactory.getLogger("totemic.MAIN").isInfoEnabled();

    void begin(final NodeId node, final long nowNs) {
        if (isLogged) {
            MDC.put(NODE, node.toString());
            MDC.put(TIME, BigDecimal.valueOf(nowNs / 1000, 6).toPlainString());
        }
    }

    void end() {
        if (isLogged) {
            MDC.remove(NODE);
            MDC.remove(TIME);
        }
    }
}
