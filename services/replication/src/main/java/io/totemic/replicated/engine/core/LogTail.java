/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The last entries that a replica has applied, for replicas that have missed them. They are kept encoded, in a few
 * arrays, so that the garbage collector has little to do with them.
 *
 * <p>The tail is about as long as the encoded state, since beyond that a snapshot is cheaper; but at least 16 chunks,
 * and at most 16 MiB. It is shorter if the node is short of memory.
 */
public final class LogTail {

    static final int BYTES_MAX = 16 * 1024 * 1024;

    private static final int CHUNKS_MIN = 16;
    private static final int SEGMENT_BYTES_MAX = 64 * 1024;

    /** A new segment adds this fraction, so a short tail takes little memory, and is cut in small steps. */
    private static final int GROWTH_DIVISOR = 4;

    /** Entries, and the version before the first of them. */
    private record Segment(Version base, ByteBuffer entries) {

        ByteBuffer written() {
            return entries.duplicate().flip();
        }

        /** Where the entry after this version begins; -1 if that version is not here. */
        int offsetAfter(final Version version) {
            int offset = 0;
            if (base.equals(version)) {
                return offset;
            }
            for (final LogEntry entry : LogEntry.decode(written())) {
                offset += entry.sizeBytes();
                if (entry.version().equals(version)) {
                    return offset;
                }
            }
            return -1;
        }
    }

    /** Entries that a replica has received, and the version before the first of them. */
    record Received(Version base, List<LogEntry> entries) {

        /** Empty unless the bytes are a result of {@link #since}. */
        static Optional<Received> decode(final byte[] bytes) {
            final ByteBuffer buffer = ByteBuffer.wrap(bytes);
            try {
                return Optional.of(new Received(Version.decode(buffer), LogEntry.decode(buffer)));
            } catch (final BufferUnderflowException | IllegalArgumentException e) {
                return Optional.empty();
            }
        }

        Version end() {
            return versionAfter(entries.size());
        }

        /** Without the entries up to this version; empty if they do not pass through it. */
        Optional<Received> after(final Version version) {
            return IntStream.rangeClosed(0, entries.size())
                    .filter(count -> versionAfter(count).equals(version))
                    .mapToObj(count -> new Received(version, entries.subList(count, entries.size())))
                    .findFirst();
        }

        private Version versionAfter(final int count) {
            return count == 0 ? base : entries.get(count - 1).version();
        }
    }

    private final ArrayDeque<Segment> segments = new ArrayDeque<>();
    private final long leastBytes;
    private long stateBytes;
    private long allowedBytes = BYTES_MAX;
    private long bytes;
    private boolean isShort;

    private Version end = Version.UNKNOWN;

    /** An empty tail of a state that is sent in chunks of this length. */
    public LogTail(final int chunkBytes) {
        leastBytes = (long) CHUNKS_MIN * chunkBytes;
    }

    /** The encoded state has about this length. */
    public void onStateBytes(final long now) {
        stateBytes = now;
    }

    /** The state has this version, which does not follow from the entries so far. */
    public void restartAt(final Version version) {
        segments.clear();
        bytes = 0;
        end = version;
    }

    /** This entry was applied. A tail does not reach into an earlier life. */
    public void add(final LogEntry entry) {

        if (!end.isKnown() || !entry.version().isEntryAfter(end)) {
            restartAt(entry.version());
            return;
        }
        if (segments.isEmpty() || segments.getLast().entries.remaining() < entry.sizeBytes()) {
            final int capacity = Math.max(entry.sizeBytes(), (int) Math.min(SEGMENT_BYTES_MAX, bytes / GROWTH_DIVISOR));
            segments.addLast(new Segment(end, ByteBuffer.allocate(capacity)));
            bytes += capacity;
        }
        entry.encode(segments.getLast().entries);
        end = entry.version();
        trim();
    }

    /** The length of the encoded state, as far as it is known. */
    public long stateBytes() {
        return stateBytes;
    }

    /** The memory that the tail needs. */
    public long bytes() {
        return bytes;
    }

    /** The budget of the node leaves so much for this tail. */
    public void limitTo(final long mostBytes) {
        allowedBytes = Math.min(BYTES_MAX, mostBytes);
        trim();
    }

    /** Whether the limit has cut the tail since the last call, so that it is worth asking for a greater one. */
    public boolean takeShortage() {
        final boolean was = isShort;
        isShort = false;
        return was;
    }

    private void trim() {
        isShort |= bytes > allowedBytes;
        while (bytes > Math.min(allowedBytes, Math.max(leastBytes, stateBytes))) {
            bytes -= segments.removeFirst().entries.capacity();
        }
    }

    Version end() {
        return end;
    }

    /** Whether the tail tells which version the state had at this index. */
    boolean hasIndex(final long index) {
        final long first =
                segments.isEmpty() ? end.index() : segments.getFirst().base.index();
        return end.isKnown() && index >= first && index <= end.index();
    }

    /** Whether the state has had exactly this version, and all entries since are here. */
    boolean reaches(final Version version) {
        final List<Segment> needed = segmentsSince(version);
        return version.equals(end) || (!needed.isEmpty() && needed.get(0).offsetAfter(version) >= 0);
    }

    /** A version that this tail {@link #reaches}, followed by the entries after it. */
    byte[] since(final Version base) {
        final List<Segment> needed = segmentsSince(base);
        final List<ByteBuffer> parts = needed.stream().map(Segment::written).toList();
        if (!needed.isEmpty()) {
            parts.get(0).position(needed.get(0).offsetAfter(base));
        }
        final ByteBuffer all = base.encode(ByteBuffer.allocate(
                Version.BYTES + parts.stream().mapToInt(ByteBuffer::remaining).sum()));
        parts.forEach(all::put);
        return all.array();
    }

    private List<Segment> segmentsSince(final Version version) {
        final long begun = segments.stream()
                .filter(segment -> segment.base.index() <= version.index())
                .count();
        return begun == 0 ? List.of() : segments.stream().skip(begun - 1).toList();
    }
}
