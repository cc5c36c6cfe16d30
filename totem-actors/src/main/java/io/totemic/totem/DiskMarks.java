/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.RingId;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.DiskReports;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * Takes the marks straight from the thread of a disk to the ring loop, and from there to a listener. So no replica
 * wakes for a mark that confirms nothing.
 */
public final class DiskMarks implements DiskReports {

    /** A mark of this node, and the members that wait for it. */
    record Own(RingId ringId, DiskReceipt.Mark mark, NodeSet waiters) {}

    private record Key(RingId ringId, DiskReceipt.Round round) {}

    private final NodeId self;
    private final Map<Key, List<Listener>> listeners = new ConcurrentHashMap<>();

    /** Bounded by the writes that the replicas may have under way. */
    private final Queue<Own> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicBoolean isTrackerTold = new AtomicBoolean();
    private volatile ActorRef<TrackerCommand> tracker;

    public DiskMarks(final NodeId self) {
        this.self = self;
    }

    /** Sets the tracker that sends the marks. Called before the first of them. */
    public void wire(final ActorRef<TrackerCommand> newTracker) {
        tracker = newTracker;
    }

    public ActorRef<TrackerCommand> tracker() {
        return tracker;
    }

    @Override
    public Runnable listen(final RingId ringId, final DiskReceipt.Round round, final Listener listener) {
        final Key key = new Key(ringId, round);
        listeners.merge(
                key,
                List.of(listener),
                (others, one) -> Stream.concat(others.stream(), one.stream()).toList());
        return () -> listeners.computeIfPresent(key, (same, all) -> {
            final List<Listener> rest =
                    all.stream().filter(each -> !each.equals(listener)).toList();
            return rest.isEmpty() ? null : rest;
        });
    }

    @Override
    public void onStored(final RingId ringId, final DiskReceipt.Mark mark, final NodeSet waiters) {
        waiting.add(new Own(ringId, mark, waiters));
        if (!isTrackerTold.getAndSet(true)) {
            tracker.tell(new TrackerCommand.DiskAdvanced());
        }
        tell(ringId, self, mark);
    }

    void takeOwn(final Consumer<Own> marks) {
        isTrackerTold.set(false);
        for (Own own = waiting.poll(); own != null; own = waiting.poll()) {
            marks.accept(own);
        }
    }

    void tell(final RingId ringId, final NodeId node, final DiskReceipt.Mark mark) {
        for (final Listener listener : listeners.getOrDefault(new Key(ringId, mark.round()), List.of())) {
            listener.onStored(node, mark.index());
        }
    }
}
