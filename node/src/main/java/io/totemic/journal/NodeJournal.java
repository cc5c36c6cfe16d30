/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import io.totemic.protocol.SteadyClock;
import io.totemic.totem.link.LinkState;
import io.totemic.totem.link.LinkStatus;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The latest events of one node, numbered, so that a reader knows whether it has missed any.
 *
 * <p>Safe from any thread. The ring loop writes here, so no method blocks.
 */
public final class NodeJournal {

    private final SteadyClock clock;
    private final AtomicReference<JournalPage> page;
    private final RingMeter meter = new RingMeter();
    private final HostConditions host = new HostConditions();
    private final JoinCounts joins = new JoinCounts();

    /** A journal that begins now. */
    public NodeJournal() {
        this(new SteadyClock(System::currentTimeMillis, System::nanoTime));
    }

    /** For tests: a journal with another clock. */
    NodeJournal(final SteadyClock clock) {
        this.clock = clock;
        page = new AtomicReference<>(JournalPage.startedAt(clock.wallMs()));
    }

    /** What is known now. */
    public JournalPage page() {
        return page.updateAndGet(this::onTime);
    }

    private JournalPage onTime(final JournalPage before) {
        return before.steppedTo(clock.stepMs());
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
        page.updateAndGet(before -> onTime(before).with(event, clock.wallMs()));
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
        page.updateAndGet(before -> onTime(before).withPause(lengthNs, clock.wallMs()));
    }

    void addLateToken(final long lateNs) {
        page.updateAndGet(before -> onTime(before).withLateToken(lateNs, clock.wallMs()));
    }
}
