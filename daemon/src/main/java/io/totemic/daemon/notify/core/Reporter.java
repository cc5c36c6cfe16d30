/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.notify.core;

import io.totemic.daemon.notify.core.NodeEvents.Event;
import io.totemic.protocol.Shown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts the events of a node into the words of corosync-notifyd(8).
 *
 * <p>Not thread-safe.
 */
public final class Reporter {

    private final NodeNames nodes;

    /** Whether links were last reported as working, by peer and link. */
    private final Map<Long, Map<Integer, Boolean>> links = new HashMap<>();

    /** As in Corosync, a node counts as not quorate at first, so that only its quorum is reported. */
    private boolean isQuorate;

    public Reporter(final NodeNames nodes) {
        this.nodes = nodes;
    }

    /** The report that this node has had quorum before it was observed. */
    public List<Report> onQuorate(final long atMs, final String reason) {
        return isQuorate ? List.of() : quorum(true, atMs, reason);
    }

    /** What is reported about these events, in their order. */
    public List<Report> on(final NodeEvents news) {
        final List<Report> reports = new ArrayList<>();
        if (news.missed() > 0) {
            final long atMs = news.events().isEmpty() ? 0 : news.events().get(0).atMs();
            reports.add(Report.ofMissed(news.missed(), atMs, "the node no longer has them"));
        }
        for (final Event event : news.events()) {
            switch (event.type()) {
                case "ring" -> {
                    event.left().forEach(node -> addPresence(node, false, event, reports));
                    event.joined().forEach(node -> addPresence(node, true, event, reports));
                }
                case "quorum" -> {
                    if (event.quorate() != isQuorate) {
                        reports.addAll(quorum(event.quorate(), event.atMs(), event.reason()));
                    }
                }
                case "link" -> addLink(event.link(), event.nodeId(), event.connected(), event.atMs(), reports);
                case "client" -> reports.add(client(event));
                default -> {
                    // A newer node may have events that nobody here knows.
                }
            }
        }
        return reports;
    }

    /** A single link has no events of its own, and counts as working while the other node is on the ring. */
    private void addPresence(final long node, final boolean isMember, final Event ring, final List<Report> reports) {
        final String state = isMember ? "joined" : "left";
        reports.add(about(node, "node-" + state, ring.atMs(), "ip:" + nodes.address(node) + " " + state)
                .with("RING_ID", ring.ringId())
                .with("REASON", ring.cause()));
        if (node != nodes.self()
                && !(isMember && links.getOrDefault(node, Map.of()).containsValue(true))) {
            addLink(nodes.link(), node, isMember, ring.atMs(), reports);
        }
    }

    private void addLink(
            final int link, final long node, final boolean isUp, final long atMs, final List<Report> reports) {
        final Boolean wasUp =
                links.computeIfAbsent(node, added -> new HashMap<>()).put(link, isUp);
        if (wasUp == null || wasUp != isUp) {
            reports.add(about(
                            nodes.self(),
                            isUp ? "link-up" : "link-down",
                            atMs,
                            "link " + link + " to node " + Long.toUnsignedString(node) + " is now "
                                    + (isUp ? "operational" : "disconnected"))
                    .with("LINK", Integer.toString(link))
                    .with("PEER_ID", Long.toUnsignedString(node))
                    .with("PEER_NAME", nodes.name(node))
                    .with("PEER_ADDRESS", nodes.address(node)));
        }
    }

    private List<Report> quorum(final boolean isNowQuorate, final long atMs, final String reason) {
        isQuorate = isNowQuorate;
        return List.of(about(
                        nodes.self(),
                        isNowQuorate ? "quorum-gained" : "quorum-lost",
                        atMs,
                        isNowQuorate ? "is now quorate" : "has lost quorum")
                .with("REASON", reason));
    }

    private Report client(final Event event) {
        final String program = Shown.text(event.program());
        return about(
                        nodes.self(),
                        event.connected() ? "client-connected" : "client-disconnected",
                        event.atMs(),
                        event.connection() + "." + event.processId() + "." + program + " is now "
                                + (event.connected() ? "connected to corosync" : "disconnected from corosync"))
                .with("CONNECTION", event.connection())
                .with("PROCESS_ID", Integer.toString(event.processId()))
                .with("PROGRAM", program);
    }

    private Report about(final long node, final String event, final long atMs, final String words) {
        return Report.of(event, atMs, nodes.name(node) + "[" + node + "] " + words)
                .with("NODE_ID", Long.toString(node))
                .with("NODE_NAME", nodes.name(node))
                .with("NODE_ADDRESS", nodes.address(node));
    }
}
