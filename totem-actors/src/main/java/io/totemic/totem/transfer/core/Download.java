/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer.core;

import io.totemic.protocol.Effects;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TransferId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The bytes of one transfer at its target: which it has, and which it asks for next. */
final class Download {

    /** Bytes from an offset up to an end. An empty range asks how many bytes are ready. */
    record Range(int offset, int end) {}

    /** Bytes are passed on when there are so many, or after that time. */
    private static final int BATCH_BYTES = 64 * 1024;

    private static final long BATCH_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The pause between two questions doubles from the one to the other. */
    private static final long PAUSE_NS_MIN = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long PAUSE_NS_MAX = TimeUnit.MILLISECONDS.toNanos(250);

    /** Neither side keeps more than this because of one lost segment. */
    private static final int AHEAD_BYTES_MAX = 2 * Window.BYTES_MAX;

    final TransferId id;

    /** What has arrived beyond a gap, by offset. */
    private final TreeMap<Integer, byte[]> early = new TreeMap<>();

    private final ArrayDeque<Range> again = new ArrayDeque<>();
    private final List<ByteBuffer> batch = new ArrayList<>();
    private int deliveredBytes;
    private int haveBytes;
    private int askedBytes;
    private int readyBytes;
    private int totalBytes = Segment.UNKNOWN;
    private boolean isAsking;
    private long nextQuestionNs;
    private long pauseNs = PAUSE_NS_MIN;
    private long batchDueNs;
    private long heardNs;

    /** The source has known the transfer before it got a request with a greater number than this. */
    private int knownBefore = Integer.MAX_VALUE;

    Download(final TransferId id, final long nowNs) {
        this.id = id;
        heardNs = nowNs;
    }

    int haveBytes() {
        return haveBytes;
    }

    boolean isComplete() {
        return haveBytes == totalBytes;
    }

    /** When the source last showed that it knows the transfer, or when that began. */
    long heardNs() {
        return heardNs;
    }

    /** Whether the source has had the transfer, and had forgotten it when it got this request. */
    boolean isForgottenAt(final int number) {
        return number > knownBefore;
    }

    /** What to ask for now, at most so many bytes; null if nothing. */
    Range next(final int mostBytes, final long nowNs) {
        while (!again.isEmpty()) {
            final Range lost = lacking(again.removeFirst());
            if (lost != null) {
                return lost;
            }
        }
        final int offset = Math.max(askedBytes, haveBytes);
        if (offset < readyBytes && offset - haveBytes < AHEAD_BYTES_MAX) {
            askedBytes = offset + Math.min(mostBytes, readyBytes - offset);
            return new Range(offset, askedBytes);
        }
        if (haveBytes == readyBytes && !isAsking && nowNs >= nextQuestionNs) {
            isAsking = true;
            return new Range(haveBytes, haveBytes);
        }
        return null;
    }

    /** The range from its first missing byte on; null if none is missing. */
    Range lacking(final Range range) {
        int at = Math.max(range.offset, haveBytes);
        Map.Entry<Integer, byte[]> piece = early.floorEntry(at);
        while (at < range.end && piece != null && piece.getKey() + piece.getValue().length > at) {
            at = piece.getKey() + piece.getValue().length;
            piece = early.floorEntry(at);
        }
        return at < range.end ? new Range(at, range.end) : null;
    }

    /** A request is no longer awaited, whether it was answered or not. */
    void onOver(final Range range, final long nowNs) {
        if (range.offset == range.end) {
            isAsking = false;
            nextQuestionNs = nowNs + pauseNs;
            pauseNs = Math.min(PAUSE_NS_MAX, 2 * pauseNs);
        } else if (lacking(range) != null) {
            again.addLast(range);
        }
    }

    /** A segment of a source that knows the transfer. {@code lastNumber} is that of the last request so far. */
    void onSegment(final Segment segment, final int lastNumber, final long nowNs) {
        heardNs = nowNs;
        knownBefore = Math.min(knownBefore, lastNumber);
        if (totalBytes == Segment.UNKNOWN && segment.totalBytes() >= readyBytes) {
            totalBytes = segment.totalBytes();
        }
        if (totalBytes != Segment.UNKNOWN && segment.readyBytes() > totalBytes) {
            return;
        }
        if (segment.readyBytes() > readyBytes) {
            readyBytes = segment.readyBytes();
            pauseNs = PAUSE_NS_MIN;
        }
        if (segment.bytes().length > 0 && segment.offset() <= Math.max(askedBytes, haveBytes)) {
            early.merge(segment.offset(), segment.bytes(), (one, other) -> one.length > other.length ? one : other);
        }
        while (!early.isEmpty() && early.firstKey() <= haveBytes) {
            final Map.Entry<Integer, byte[]> piece = early.pollFirstEntry();
            final int known = Math.min(haveBytes - piece.getKey(), piece.getValue().length);
            batch.add(ByteBuffer.wrap(piece.getValue()).position(known));
            haveBytes += piece.getValue().length - known;
        }
    }

    /** Passes on the bytes that have arrived, if it is time to. */
    void deliver(final long nowNs, final Effects<TransferEffect> out) {
        final int newBytes = haveBytes - deliveredBytes;
        if (isComplete() || newBytes >= BATCH_BYTES || (newBytes > 0 && nowNs >= batchDueNs)) {
            final ByteBuffer bytes = ByteBuffer.allocate(newBytes);
            batch.forEach(bytes::put);
            out.add(new TransferEffect.Deliver(id, bytes.array(), totalBytes, isComplete()));
            batch.clear();
            deliveredBytes = haveBytes;
            batchDueNs = nowNs + BATCH_NS;
        }
    }
}
