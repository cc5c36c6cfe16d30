/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.trace;

import io.totemic.simulation.check.Trace;
import java.util.List;
import java.util.SortedMap;

/**
 * The merged files of several nodes.
 *
 * @param cluster name of the cluster
 * @param ring events on the rings, without those of groups
 * @param groups the same with the events of one group's members, by the name of the group
 * @param ringEvents number of events on rings
 * @param groupEvents number of events that group members received
 * @param notes what is incomplete, and what is therefore not checked; one line for each node and each ring
 */
public record RecordedRun(
        String cluster,
        Trace ring,
        SortedMap<String, Trace> groups,
        long ringEvents,
        long groupEvents,
        List<String> notes) {

    /** The trace to draw, since a diagram shows only one group: the rings, and the group with the most events. */
    public Trace picture() {
        return groups.values().stream()
                .max((a, b) -> Long.compare(received(a), received(b)))
                .orElse(ring);
    }

    private static long received(final Trace trace) {
        return trace.processes().stream()
                .mapToLong(process -> trace.eventsOf(process).size())
                .sum();
    }
}
