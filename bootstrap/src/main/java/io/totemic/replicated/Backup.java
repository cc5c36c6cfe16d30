/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.core.ReplicaSet;
import io.totemic.replicated.core.StateLabel;
import io.totemic.replicated.core.Version;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The durable states of a cluster, without its identity and nodes. As a file, big-endian:
 *
 * <pre>
 * "TOTEMBAK", format i32 = 1, time i64, number of states i32
 * each state: length i32, {@link StateLabel} in format 2, length i32, snapshot
 * CRC-32C of all before it, i32
 * </pre>
 *
 * @param takenAtMs when it began, since 1970
 */
@InternalApi
public record Backup(long takenAtMs, List<Backup.State> states) {

    static final int LABEL_FORMAT = 2;

    private static final long MAGIC = 0x544F_5445_4D42_414BL;
    private static final int FORMAT = 1;

    /** One state, as its codec has encoded it. */
    public record State(StateLabel label, byte[] snapshot) {}

    /** The label of a state that any cluster may use. */
    public static StateLabel labelOf(final String group, final Version version) {
        return new StateLabel(LABEL_FORMAT, version, 0, Optional.empty(), ReplicaSet.NONE, group);
    }

    /** The file in parts, so that no snapshot is copied. */
    public List<byte[]> encode() {
        final List<byte[]> parts = new ArrayList<>();
        parts.add(ByteBuffer.allocate(2 * (Long.BYTES + Integer.BYTES))
                .putLong(MAGIC)
                .putInt(FORMAT)
                .putLong(takenAtMs)
                .putInt(states.size())
                .array());
        for (final State state : states) {
            final byte[] label = state.label.encode();
            parts.addAll(List.of(bytesOf(label.length), label, bytesOf(state.snapshot.length), state.snapshot));
        }
        final CRC32C checksum = new CRC32C();
        parts.forEach(checksum::update);
        parts.add(bytesOf((int) checksum.getValue()));
        return parts;
    }

    private static byte[] bytesOf(final int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    /**
     * Reads a file to its end.
     *
     * @throws IOException unless it is a complete and intact backup
     */
    public static Backup decode(final InputStream file) throws IOException {
        final CRC32C checksum = new CRC32C();
        final DataInputStream in = new DataInputStream(new CheckedInputStream(file, checksum));
        try {
            if (in.readLong() != MAGIC) {
                throw new IOException("the file is not a backup of Totemic");
            }
            final int format = in.readInt();
            if (format != FORMAT) {
                throw new IOException("the backup has format " + format + ", this build reads " + FORMAT);
            }
            final long takenAtMs = in.readLong();
            final List<State> states = new ArrayList<>();
            for (int left = in.readInt(); left > 0; left--) {
                states.add(new State(StateLabel.decode(readPart(in), LABEL_FORMAT), readPart(in)));
            }
            if ((int) checksum.getValue() != in.readInt() || in.read() >= 0) {
                throw new IOException("the backup is damaged: it does not end with its checksum");
            }
            return new Backup(takenAtMs, states);
        } catch (final EOFException e) {
            throw new IOException("the backup is truncated", e);
        } catch (final IllegalArgumentException e) {
            throw new IOException("the backup is damaged: " + e.getMessage(), e);
        }
    }

    /** Allocates by what arrives, not by the stated length. */
    private static byte[] readPart(final DataInputStream in) throws IOException {
        final int length = in.readInt();
        final byte[] part = in.readNBytes(length);
        if (part.length < length) {
            throw new EOFException();
        }
        return part;
    }
}
