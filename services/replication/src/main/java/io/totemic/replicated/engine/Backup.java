/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.ByteSource;
import io.totemic.replicated.engine.core.ReplicaSet;
import io.totemic.replicated.engine.core.StateLabel;
import io.totemic.replicated.engine.core.Version;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * What a backup contains: the durable states of a cluster, without its identity and nodes. The file, big-endian:
 *
 * <pre>
 * "TOTEMBAK", format i32 = 1, time i64, number of states i32
 * each state: length i32, {@link StateLabel}, length i32, snapshot
 * CRC-32C of all before it, i32
 * </pre>
 *
 * @param takenAtMs when it began, since 1970
 */
public record Backup(long takenAtMs, List<Backup.State> states) {

    static final long MAGIC = 0x544F_5445_4D42_414BL;
    static final int FORMAT = 1;

    private static final int PIECE_BYTES = 64 * 1024;
    private static final int LABEL_BYTES_MAX = 4096;

    /** One state, and the length that its codec has given it. */
    public record State(StateLabel label, int snapshotBytes) {}

    /** Receives the states of a file one by one. They are known to be intact only when the whole file has been read. */
    @FunctionalInterface
    public interface Receiver {
        /** The snapshot can be read only during this call. */
        void onState(long takenAtMs, StateLabel label, ByteSource snapshot) throws IOException;
    }

    /** The label of a state that any cluster may use. */
    public static StateLabel labelOf(final String group, final Version version) {
        return new StateLabel(version, 0, Optional.empty(), ReplicaSet.NONE, group);
    }

    /** Like {@link #read}, only to check the file. */
    public static Backup verify(final InputStream file) throws IOException {
        return read(file, (takenAtMs, label, snapshot) -> {});
    }

    /**
     * Reads a file to its end, in pieces.
     *
     * @throws IOException unless it is a complete and intact backup
     */
    public static Backup read(final InputStream file, final Receiver receiver) throws IOException {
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
                states.add(readState(in, takenAtMs, receiver));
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

    private static State readState(final DataInputStream in, final long takenAtMs, final Receiver receiver)
            throws IOException {
        final StateLabel label = StateLabel.decode(readFully(in, readLength(in, LABEL_BYTES_MAX)));
        final int length = readLength(in, Integer.MAX_VALUE);
        final int[] unread = {length};
        final ByteSource snapshot = ByteSource.of(length, () -> {
            try {
                final byte[] piece = readFully(in, Math.min(PIECE_BYTES, unread[0]));
                unread[0] -= piece.length;
                return piece;
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try {
            receiver.onState(takenAtMs, label, snapshot);
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        }
        while (unread[0] > 0) {
            unread[0] -= readFully(in, Math.min(PIECE_BYTES, unread[0])).length;
        }
        return new State(label, length);
    }

    private static int readLength(final DataInputStream in, final int most) throws IOException {
        final int length = in.readInt();
        if (length < 0 || length > most) {
            throw new IllegalArgumentException("a part has " + length + " bytes");
        }
        return length;
    }

    private static byte[] readFully(final DataInputStream in, final int length) throws IOException {
        final byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
