/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** A source and a target, and between them a path with a delay, a rate, a queue and faults. Time is virtual. */
final class TransferPath {

    static final long MS = 1_000_000;
    private static final int SEGMENT_BYTES = 1400;

    private record Event(long atNs, long order, Runnable action) {}

    final Uploads uploads = new Uploads();
    final Downloads downloads = new Downloads();
    final Map<TransferId, ByteArrayOutputStream> received = new HashMap<>();

    /** When each download was complete. */
    final Map<TransferId, Long> completedNs = new HashMap<>();

    final List<TransferId> lost = new ArrayList<>();
    final List<TransferId> ended = new ArrayList<>();

    long roundTripNs = 10 * MS;
    long jitterNs;
    double bytesPerNs = 0.125;
    double loss;
    double duplication;
    long nowNs;
    long longestQueueNs;
    long sentBytes;

    private final Map<TransferId, ByteBuffer> unmade = new HashMap<>();
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atNs).thenComparingLong(Event::order));
    private final Effects<TransferEffect> out = new Effects<>();
    private final SplittableRandom random;
    private long order;
    private long busyUntilNs;

    TransferPath(final long seed) {
        random = new SplittableRandom(seed);
        tick();
    }

    static TransferId id(final int number) {
        return new TransferId(NodeId.of(1), NodeId.of(2), 4, new DiskReceipt.Round(NodeId.of(1), 1, number), 1);
    }

    /** The bytes are made when they are wanted, which takes a millisecond. Returns them. */
    byte[] offer(final TransferId id, final int length) {
        final byte[] content = new byte[length];
        random.nextBytes(content);
        unmade.put(id, ByteBuffer.wrap(content));
        uploads.onOffer(id, nowNs);
        return content;
    }

    void start(final TransferId id) {
        received.put(id, new ByteArrayOutputStream());
        downloads.onStart(id, nowNs, out);
        out.drainTo(this::apply);
    }

    void runFor(final long durationNs) {
        final long endNs = nowNs + durationNs;
        while (events.element().atNs <= endNs) {
            final Event event = events.remove();
            nowNs = event.atNs;
            event.action.run();
            out.drainTo(this::apply);
        }
        nowNs = endNs;
    }

    private void tick() {
        uploads.onTime(nowNs, out);
        downloads.onTime(nowNs, out);
        after(Downloads.TICK_NS, this::tick);
    }

    private void after(final long delayNs, final Runnable action) {
        events.add(new Event(nowNs + delayNs, order++, action));
    }

    private void apply(final TransferEffect effect) {
        switch (effect) {
            case TransferEffect.Send(NodeId _, Fetch fetch) ->
                carry(0, () -> uploads.onFetch(fetch, SEGMENT_BYTES, nowNs, out));
            case TransferEffect.Send(NodeId _, Segment segment) -> {
                sentBytes += segment.bytes().length;
                longestQueueNs = Math.max(longestQueueNs, busyUntilNs - nowNs);
                busyUntilNs = Math.max(busyUntilNs, nowNs) + (long) ((100 + segment.bytes().length) / bytesPerNs);
                carry(busyUntilNs - nowNs, () -> downloads.onSegment(segment, nowNs, out));
            }
            case TransferEffect.Send other -> throw new AssertionError(other);
            case TransferEffect.Want(TransferId id, int wanted) ->
                after(MS, () -> {
                    final byte[] bytes = new byte
                            [Math.min(
                                    Math.max(wanted, 64 * 1024), unmade.get(id).remaining())];
                    unmade.get(id).get(bytes);
                    uploads.onAppend(id, bytes, unmade.get(id).limit(), out);
                });
            case TransferEffect.Ended(TransferId id) -> ended.add(id);
            case TransferEffect.Deliver(TransferId id, byte[] bytes, int _, boolean isLast) -> {
                received.get(id).writeBytes(bytes);
                if (isLast) {
                    completedNs.put(id, nowNs);
                }
            }
            case TransferEffect.Lost(TransferId id) -> lost.add(id);
        }
    }

    private void carry(final long queuedNs, final Runnable arrival) {
        for (int copies = random.nextDouble() < duplication ? 2 : 1; copies > 0; copies--) {
            if (random.nextDouble() >= loss) {
                after(queuedNs + roundTripNs / 2 + random.nextLong(jitterNs + 1), arrival);
            }
        }
    }
}
