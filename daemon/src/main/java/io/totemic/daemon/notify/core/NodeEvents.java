/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify.core;

import java.util.List;

/**
 * What a node answers to {@code GET /cluster/events}.
 *
 * @param journal changes when the node starts again
 * @param last number of the last event
 * @param missed number of events that the node no longer has
 * @param events the others
 */
public record NodeEvents(long journal, long last, long missed, List<Event> events) {

    /** An event. Fields that its type does not have are 0, false or null. */
    public record Event(
            long number,
            long atMs,
            String type,
            String ringId,
            List<Long> joined,
            List<Long> left,
            String cause,
            boolean quorate,
            String reason,
            boolean connected,
            String connection,
            int processId,
            String program,
            int link,
            long nodeId) {}

    public NodeEvents {
        events = List.copyOf(events);
    }
}
