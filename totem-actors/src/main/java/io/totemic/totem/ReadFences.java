/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import io.totemic.protocol.ReadFence;
import io.totemic.protocol.RingId;
import io.totemic.totem.core.RetransmitTracker;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;

/** The requests for a {@link ReadFence} that wait for frames to be delivered. Part of the tracker's actor. */
final class ReadFences {

    private record Waiting(ReadFence fence, int seq, Consumer<Optional<ReadFence>> client) {}

    private final RetransmitTracker tracker;
    private final AtomicLong safeFrames = new AtomicLong();

    /** A map has only a few requests in flight. */
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    ReadFences(final RetransmitTracker tracker) {
        this.tracker = tracker;
    }

    /** Must be called before a token leaves that acknowledges the frame. */
    void onSafeFrame() {
        safeFrames.incrementAndGet();
    }

    void add(final Consumer<Optional<ReadFence>> client) {
        final RingId ring = tracker.operatingRing();
        if (ring == null) {
            client.accept(Optional.empty());
        } else {
            waiting.addLast(
                    new Waiting(new ReadFence(ring, safeFrames.get(), safeFrames::get), tracker.highestSeq(), client));
        }
    }

    /** Sends the requests after the frames that they have waited for, or refuses them if the ring has ended. */
    void passOn(final ActorRef<BarrierCommand> barrier) {
        while (!waiting.isEmpty()) {
            final Waiting first = waiting.getFirst();
            if (!first.fence.ringId().equals(tracker.operatingRing())) {
                first.client.accept(Optional.empty());
            } else if (tracker.hasDelivered(first.seq)) {
                barrier.tell(new BarrierCommand.PassFence(first.fence, first.client));
            } else {
                return;
            }
            waiting.removeFirst();
        }
    }
}
