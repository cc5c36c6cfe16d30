/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum;

import io.totemic.membership.CheckedFile;
import io.totemic.membership.FileCondition;
import io.totemic.membership.StateFiles;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import io.totemic.quorum.core.Identity;
import io.totemic.quorum.core.RosterRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * The file {@code roster_<node id>}, and beside it {@code cluster_<node id>}, which shows when the first is missing or
 * was replaced by an older copy. Little-endian:
 *
 * <pre>
 * roster_N    the record as it is on the wire, with format u32 = 2 at byte 4 and the checksum of the file at byte 12,
 *             where the wire has zeros. Once there is an identity, that follows: id u64,
 *             ring sequence u64, whether it is settled u8, and the name of the cluster in UTF-8
 * cluster_N   a {@link CheckedFile}: id u64, number of the roster u64
 * </pre>
 */
public record RosterFile(StateFiles files, NodeId node) {
    private static final int FORMAT_OFFSET = 4;
    private static final int SIZE_OFFSET = 8;
    private static final int CHECKSUM_OFFSET = 12;
    private static final int HEADER_BYTES = 16;
    private static final int IDENTITY_BYTES = 2 * Long.BYTES + 1;

    /**
     * What was read.
     *
     * @param record empty if the file is absent or damaged
     * @param clusterName the name that the cluster had; empty without an identity
     * @param damage what is wrong with the file, to follow its path in a sentence; empty if nothing is
     */
    public record Found(FileCondition condition, Optional<RosterRecord> record, String clusterName, String damage) {
        private static Found damaged(final String damage) {
            return new Found(FileCondition.DAMAGED, Optional.empty(), "", damage);
        }

        /** The identity in the record. */
        public Identity identity() {
            return record.map(RosterRecord::identity).orElse(Identity.NONE);
        }
    }

    /** The name of the file with the record. */
    public String name() {
        return "roster_" + node;
    }

    /** The file that says which record there should be. */
    public CheckedFile marker() {
        return new CheckedFile(files, "cluster_" + node, 2 * Long.BYTES);
    }

    /** Reads both files. */
    public Found read() {
        final Optional<ByteBuffer> marked = marker().read();
        final Optional<byte[]> bytes = files.read(name());
        if (bytes.isEmpty()) {
            return marker().condition() == FileCondition.ABSENT
                    ? new Found(FileCondition.ABSENT, Optional.empty(), "", "")
                    : Found.damaged("is missing");
        }
        final Found found = decode(bytes.get());
        final boolean isOutdated = marked.isPresent()
                && found.record.isPresent()
                && marked.get().getLong(0) == found.identity().cluster().bits()
                && marked.get().getLong(Long.BYTES) > found.record.get().number();
        return isOutdated ? Found.damaged("is older than a roster that this node has had") : found;
    }

    private Found decode(final byte[] stored) {
        final Found damaged = Found.damaged("is damaged");
        if (stored.length < HEADER_BYTES) {
            return damaged;
        }
        final byte[] bytes = stored.clone();
        final ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        final int format = buffer.getInt(FORMAT_OFFSET);
        final int checksum = buffer.getInt(CHECKSUM_OFFSET);
        final int size = buffer.getInt(SIZE_OFFSET);
        buffer.putInt(CHECKSUM_OFFSET, 0);
        if (checksum != CheckedFile.checksum(name(), bytes, bytes.length)) {
            return damaged;
        }
        if (format != CheckedFile.FORMAT) {
            return Found.damaged("has format " + format + ", which a later build has written");
        }
        if (size != bytes.length && (size < HEADER_BYTES || size > bytes.length - IDENTITY_BYTES)) {
            return damaged;
        }
        final Identity identity = buffer.position(size).hasRemaining()
                ? new Identity(new ClusterId(buffer.getLong()), buffer.getLong(), buffer.get() != 0, false)
                : Identity.NONE;
        return RosterRecord.decode(Arrays.copyOf(bytes, size))
                .map(record -> new Found(
                        FileCondition.INTACT,
                        Optional.of(record.of(identity)),
                        StandardCharsets.UTF_8.decode(buffer).toString(),
                        ""))
                .orElse(damaged);
    }

    /** Writes both files. Not thread-safe. */
    public void write(final RosterRecord record, final String clusterName) throws IOException {
        final Identity identity = record.identity();
        final byte[] encoded = record.encode();
        final byte[] name = clusterName.getBytes(StandardCharsets.UTF_8);
        final byte[] bytes = Arrays.copyOf(
                encoded, encoded.length + (identity.cluster().isKnown() ? IDENTITY_BYTES + name.length : 0));
        final ByteBuffer buffer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (buffer.position(encoded.length).hasRemaining()) {
            buffer.putLong(identity.cluster().bits()).putLong(identity.ringSeq());
            buffer.put((byte) (identity.isSettled() ? 1 : 0)).put(name);
        }
        buffer.putInt(FORMAT_OFFSET, CheckedFile.FORMAT);
        buffer.putInt(CHECKSUM_OFFSET, CheckedFile.checksum(name(), bytes, bytes.length));
        files.write(name(), bytes);
        mark(identity.cluster(), record.number());
    }

    /** Whether the marker names this record. It lags behind if the node was killed between the two writes. */
    public boolean isMarked(final RosterRecord record) {
        return marker().read()
                .filter(marked ->
                        marked.getLong(0) == record.identity().cluster().bits()
                                && marked.getLong(Long.BYTES) == record.number())
                .isPresent();
    }

    /** Notes that this node has had the roster with this number. */
    public void mark(final ClusterId cluster, final long number) throws IOException {
        marker().write(content -> content.putLong(cluster.bits()).putLong(number));
    }

    /** The path of the file with the record. */
    @Override
    public String toString() {
        return files.pathOf(name());
    }

    /** The name of the empty file which says that the node's files may have gone back in time. */
    public String revertMark() {
        return "reverted_" + node;
    }
}
