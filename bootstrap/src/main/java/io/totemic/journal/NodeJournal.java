/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * The latest events of one node, numbered, so that a reader knows whether it has missed any.
 *
 * <p>Safe from any thread. The ring loop writes here, so no method blocks.
 */
public final class NodeJournal {

    private final LongSupplier nowMs;
    private final AtomicReference<JournalPage> page;
    private final RingMeter meter = new RingMeter();
    private final HostConditions host = new HostConditions();
    private final JoinCounts joins = new JoinCounts();

    /** A journal that begins now. */
    public NodeJournal() {
        this(System::currentTimeMillis);
    }

    /** For tests: a journal with another clock. */
    NodeJournal(final LongSupplier nowMs) {
        this.nowMs = nowMs;
        page = new AtomicReference<>(JournalPage.startedAt(nowMs.getAsLong()));
    }

    /** What is known now. */
    public JournalPage page() {
        return page.get();
    }

    /** What the node measures on its ring. */
    public RingMeter meter() {
        return meter;
    }

    /** What the node has or lacks on its host. */
    public HostConditions host() {
        return host;
    }

    /** How often each node has joined. */
    public JoinCounts joins() {
        return joins;
    }

    /** Adds an event, which has happened just now. */
    public void add(final NodeEvent event) {
        final long atMs = nowMs.getAsLong();
        page.updateAndGet(before -> before.with(event, atMs));
    }

    /** Takes the state of the links. If there are several, their changes are events. Called by one thread at a time. */
    public void onLinks(final LinkState state) {
        final LinkState before = host.links();
        host.onLink(state);
        if (state.isRedundant()) {
            for (final LinkStatus now : state.links()) {
                if (now.isConnected()
                        != before.find(now.link(), now.peer())
                                .filter(LinkStatus::isConnected)
                                .isPresent()) {
                    add(new NodeEvent.LinkChanged(now.link(), now.peer(), now.isConnected()));
                }
            }
        }
    }

    void addPause(final long lengthNs) {
        final long atMs = nowMs.getAsLong();
        page.updateAndGet(before -> before.withPause(lengthNs, atMs));
    }

    void addLateToken(final long lateNs) {
        final long atMs = nowMs.getAsLong();
        page.updateAndGet(before -> before.withLateToken(lateNs, atMs));
    }
}
