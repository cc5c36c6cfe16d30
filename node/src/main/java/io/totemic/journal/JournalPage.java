/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.protocol.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The content of a {@link NodeJournal} at one moment.
 *
 * @param startedAtMs when the journal was begun, which identifies it
 * @param last number of the last event; 0 if there was none
 * @param ofCluster the latest events of the cluster, oldest first
 * @param ofClients the latest events of clients, oldest first. There can be many, so they have room of their own
 * @param presence for each node that has ever been on the ring, whether it is now, and since when
 * @param quorum the last change of quorum; null if there has been no decision yet
 * @param pauses times in which the process should have run but did not
 * @param lateTokens tokens that arrived so late that they were nearly lost
 * @param stepMs by how much the clock has been set since the journal was begun. All times but {@code startedAtMs} have
 *     been moved by that much
 */
public record JournalPage(
        long startedAtMs,
        long last,
        List<Entry> ofCluster,
        List<Entry> ofClients,
        SortedMap<NodeId, Presence> presence,
        Entry quorum,
        Disturbances pauses,
        Disturbances lateTokens,
        long stepMs) {

    private static final int CLUSTER_EVENTS = 256;
    private static final int CLIENT_EVENTS = 1024;

    /**
     * An event.
     *
     * @param number 1 for the first event of the journal, and one more for each further event
     * @param atMs time in ms since 1970
     */
    public record Entry(long number, long atMs, NodeEvent event) {

        private Entry movedBy(final long ms) {
            return new Entry(number, atMs + ms, event);
        }
    }

    /**
     * Whether a node is on a ring with this one, and since when.
     *
     * @param hasArrived whether it has joined the cluster then. Otherwise it may have been there for long, and this
     *     node has come to it
     */
    public record Presence(boolean isMember, long sinceMs, boolean hasArrived) {}

    public JournalPage {
        ofCluster = List.copyOf(ofCluster);
        ofClients = List.copyOf(ofClients);
        presence = Collections.unmodifiableSortedMap(new TreeMap<>(presence));
    }

    static JournalPage startedAt(final long nowMs) {
        return new JournalPage(
                nowMs, 0, List.of(), List.of(), new TreeMap<>(), null, Disturbances.NONE, Disturbances.NONE, 0);
    }

    /** When the journal was begun, by the clock as it is set now. */
    public long beganAtMs() {
        return startedAtMs + stepMs;
    }

    /** This page with its times moved, after the clock has been set by {@code newStepMs} in all. */
    JournalPage steppedTo(final long newStepMs) {
        final long byMs = newStepMs - stepMs;
        if (byMs == 0) {
            return this;
        }
        final TreeMap<NodeId, Presence> moved = new TreeMap<>(presence);
        moved.replaceAll(
                (node, before) -> new Presence(before.isMember(), before.sinceMs() + byMs, before.hasArrived()));
        return new JournalPage(
                startedAtMs,
                last,
                ofCluster.stream().map(entry -> entry.movedBy(byMs)).toList(),
                ofClients.stream().map(entry -> entry.movedBy(byMs)).toList(),
                moved,
                quorum == null ? null : quorum.movedBy(byMs),
                pauses.movedBy(byMs),
                lateTokens.movedBy(byMs),
                newStepMs);
    }

    /** The events after the one with that number that are still known, in their order. */
    public List<Entry> after(final long number) {
        return Stream.concat(ofCluster.stream(), ofClients.stream())
                .filter(entry -> entry.number() > number)
                .sorted(Comparator.comparingLong(Entry::number))
                .toList();
    }

    JournalPage with(final NodeEvent event, final long nowMs) {
        final Entry entry = new Entry(last + 1, nowMs, event);
        final boolean isOfClients = event instanceof NodeEvent.ClientChanged;
        return new JournalPage(
                startedAtMs,
                entry.number(),
                isOfClients ? ofCluster : plus(ofCluster, entry, CLUSTER_EVENTS),
                isOfClients ? plus(ofClients, entry, CLIENT_EVENTS) : ofClients,
                event instanceof NodeEvent.RingChanged change ? after(change, nowMs) : presence,
                event instanceof NodeEvent.QuorumChanged ? entry : quorum,
                pauses,
                lateTokens,
                stepMs);
    }

    private static List<Entry> plus(final List<Entry> entries, final Entry entry, final int limit) {
        final List<Entry> more =
                new ArrayList<>(entries.subList(Math.max(0, entries.size() + 1 - limit), entries.size()));
        more.add(entry);
        return more;
    }

    private SortedMap<NodeId, Presence> after(final NodeEvent.RingChanged change, final long nowMs) {
        final TreeMap<NodeId, Presence> next = new TreeMap<>(presence);
        change.left().forEach(node -> next.put(node, new Presence(false, nowMs, false)));
        change.joined().forEach(node -> next.put(node, new Presence(true, nowMs, arrives(node, change))));
        change.members().forEach(node -> next.putIfAbsent(node, new Presence(true, nowMs, false)));
        return next;
    }

    /** Only the larger part, with quorum, can say that. Without a quorum provider, a starting node has quorum too. */
    private boolean arrives(final NodeId node, final NodeEvent.RingChanged change) {
        final int stayed = change.members().size() - change.joined().size();
        return quorum != null
                && quorum.event() instanceof NodeEvent.QuorumChanged last
                && last.isQuorate()
                && stayed >= change.joined().size()
                && (stayed > 1 || presence.containsKey(node));
    }

    JournalPage withPause(final long lengthNs, final long nowMs) {
        return with(pauses.plus(lengthNs, nowMs), lateTokens);
    }

    JournalPage withLateToken(final long lateNs, final long nowMs) {
        return with(pauses, lateTokens.plus(lateNs, nowMs));
    }

    private JournalPage with(final Disturbances nextPauses, final Disturbances nextLateTokens) {
        return new JournalPage(
                startedAtMs, last, ofCluster, ofClients, presence, quorum, nextPauses, nextLateTokens, stepMs);
    }
}
