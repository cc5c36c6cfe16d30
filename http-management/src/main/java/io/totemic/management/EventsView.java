/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import io.totemic.journal.JournalPage;
import io.totemic.journal.NodeEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Body of {@code GET /cluster/events}.
 *
 * @param journal identifies the journal, which begins anew when the node starts: time of its begin in ms since 1970
 * @param last number of the last event, for the next request; 0 if there was none
 * @param missed number of events after the requested one that are no longer known
 * @param events the others, in their order; each has a number, a time, a type, and the fields of that type
 */
@JsonPropertyOrder({"journal", "last", "missed", "events"})
public record EventsView(long journal, long last, long missed, List<Map<String, Object>> events) {

    public EventsView {
        events = List.copyOf(events);
    }

    static EventsView of(final JournalPage page, final long after, final Viewer viewer) {
        final List<JournalPage.Entry> entries = page.after(after);
        return new EventsView(
                page.startedAtMs(),
                page.last(),
                Math.max(0, page.last() - after) - entries.size(),
                entries.stream().map(entry -> fields(entry, viewer)).toList());
    }

    /** An event as an object in JSON. */
    static Map<String, Object> fields(final JournalPage.Entry entry, final Viewer viewer) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("number", entry.number());
        fields.put("atMs", entry.atMs());
        final NodeEvent event = entry.event();
        if (event instanceof NodeEvent.RingChanged change) {
            fields.put("type", "ring");
            fields.put("ringId", change.ringId().toString());
            fields.put("members", RingView.numbers(change.members()));
            fields.put("joined", RingView.numbers(change.joined()));
            fields.put("left", RingView.numbers(change.left()));
            fields.put("cause", change.cause());
        } else if (event instanceof NodeEvent.QuorumChanged change) {
            fields.put("type", "quorum");
            fields.put("quorate", change.isQuorate());
            fields.put("reason", change.reason());
        } else if (event instanceof NodeEvent.Quarantined away) {
            fields.put("type", "quarantine");
            fields.put("nodeId", away.node().unsigned());
            fields.put("holdMs", TimeUnit.NANOSECONDS.toMillis(away.holdNs()));
        } else if (event instanceof NodeEvent.LinkChanged change) {
            fields.put("type", "link");
            fields.put("link", change.link());
            fields.put("nodeId", change.peer().unsigned());
            fields.put("connected", change.isConnected());
        } else if (event instanceof NodeEvent.ClientChanged change) {
            fields.put("type", "client");
            fields.put("connected", change.isConnected());
            fields.put("connection", change.connection());
            fields.put("processId", viewer.seesHost() ? change.processId() : 0);
            fields.put("program", viewer.seesHost() ? change.program() : "");
        }
        return fields;
    }
}
