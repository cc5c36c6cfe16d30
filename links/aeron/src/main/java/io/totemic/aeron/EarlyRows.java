/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.BitUtil;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Puts the datagrams of a stream back in order. Aeron does not retransmit here, and so skips a gap at once: a datagram
 * that another one has overtaken would be lost, and with it the whole frame of which it is a part.
 *
 * <p>Waiting delays all that follows a real loss. So rows wait only on a stream that has recently had a late one, and
 * only for a moment. Called only by the loop.
 */
final class EarlyRows {
    static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    static final long WARY_NS = TimeUnit.SECONDS.toNanos(10);
    static final int HELD_MAX_BYTES = 1024 * 1024;

    /** Three for each node. Those of former sessions add up, so all are forgotten at this number. */
    private static final int STREAMS_MAX = 2048;

    /** Takes well-formed rows of frames. */
    @FunctionalInterface
    interface Sink {
        void take(UnsafeBuffer row, int bytes);
    }

    private record Held(UnsafeBuffer row, Sink sink, long sinceNs) {}

    /** Its places have the id of a term in their upper half, and an offset in the lower one. */
    private static final class Stream {
        private final TreeMap<Long, Held> held = new TreeMap<>((first, second) -> Long.signum(first - second));
        private long next;
        private long waryUntilNs;
    }

    private final Long2ObjectHashMap<Stream> streams = new Long2ObjectHashMap<>();
    private int heldBytes;

    /** Passes a well-formed row on, now or later. */
    void offer(final UnsafeBuffer row, final int bytes, final Sink sink, final long nowNs) {
        final Stream stream = streamOf(row, nowNs);
        final long place = placeOf(row);
        if (place - stream.next < 0 || (!stream.held.isEmpty() && place - stream.held.lastKey() < 0)) {
            stream.waryUntilNs = nowNs + WARY_NS;
        }
        if (isAfterGap(stream, place) && nowNs - stream.waryUntilNs < 0 && heldBytes + bytes <= HELD_MAX_BYTES) {
            hold(stream, row, bytes, sink, nowNs);
            return;
        }
        while (!stream.held.isEmpty() && stream.held.firstKey() - place < 0) {
            passFirst(stream);
        }
        pass(stream, row, bytes, sink);
        passFollowing(stream);
    }

    private void hold(final Stream stream, final UnsafeBuffer row, final int bytes, final Sink sink, final long nowNs) {
        final Held known = stream.held.get(placeOf(row));
        final int knownBytes = known == null ? 0 : known.row.capacity();
        // A heartbeat has the place of the row that follows it.
        if (bytes > knownBytes) {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[bytes]);
            copy.putBytes(0, row, 0, bytes);
            stream.held.put(placeOf(row), new Held(copy, sink, nowNs));
            heldBytes += bytes - knownBytes;
        }
    }

    /** Whether a row is waiting, so that the loop must not sleep. */
    boolean isWaiting() {
        return heldBytes > 0;
    }

    /** Gives up the gaps for which a row has waited long enough. All that has arrived must have been offered. */
    void expire(final long nowNs) {
        for (final Stream stream : streams.values()) {
            while (stream.held.values().stream().anyMatch(held -> nowNs - held.sinceNs >= WAIT_NS)) {
                passFirst(stream);
                passFollowing(stream);
            }
        }
    }

    /** Forgets all streams, and drops the rows that wait. */
    void clear() {
        streams.clear();
        heldBytes = 0;
    }

    private Stream streamOf(final UnsafeBuffer row, final long nowNs) {
        final long key = (long) DataHeaderFlyweight.sessionId(row, 0) << Integer.SIZE
                | Integer.toUnsignedLong(DataHeaderFlyweight.streamId(row, 0));
        Stream stream = streams.get(key);
        if (stream == null) {
            if (streams.size() >= STREAMS_MAX) {
                clear();
            }
            stream = new Stream();
            stream.next = placeOf(row);
            stream.waryUntilNs = nowNs;
            streams.put(key, stream);
        }
        return stream;
    }

    /** The length of the terms is not known here, but it is a power of two. */
    private static boolean isAfterGap(final Stream stream, final long place) {
        final int offset = (int) stream.next;
        final boolean beginsNextTerm =
                BitUtil.isPowerOfTwo(offset) && place == stream.next - offset + (1L << Integer.SIZE);
        return place - stream.next > 0 && !beginsNextTerm;
    }

    private void passFollowing(final Stream stream) {
        while (!stream.held.isEmpty() && !isAfterGap(stream, stream.held.firstKey())) {
            passFirst(stream);
        }
    }

    private void passFirst(final Stream stream) {
        final Held first = stream.held.pollFirstEntry().getValue();
        heldBytes -= first.row.capacity();
        pass(stream, first.row, first.row.capacity(), first.sink);
    }

    private static void pass(final Stream stream, final UnsafeBuffer row, final int bytes, final Sink sink) {
        final long end = placeOf(row) + lengthInTerm(row, bytes);
        if (end - stream.next > 0) {
            stream.next = end;
        }
        sink.take(row, bytes);
    }

    private static long placeOf(final UnsafeBuffer row) {
        return (long) DataHeaderFlyweight.termId(row, 0) << Integer.SIZE | DataHeaderFlyweight.termOffset(row, 0);
    }

    /** A heartbeat takes no room there, and padding more than its header. */
    private static int lengthInTerm(final UnsafeBuffer row, final int bytes) {
        int at = 0;
        while (at < bytes && FrameDescriptor.frameLength(row, at) > 0) {
            at += BitUtil.align(FrameDescriptor.frameLength(row, at), FrameDescriptor.FRAME_ALIGNMENT);
        }
        return at;
    }
}
