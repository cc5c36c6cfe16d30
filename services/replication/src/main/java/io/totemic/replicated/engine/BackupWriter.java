/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.FrozenState;
import io.totemic.protocol.ByteSource;
import io.totemic.spi.ReplicaCommand;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/** Makes the file of a {@link Backup} piece by piece, and lets go of each state when it has been written. */
public final class BackupWriter implements AutoCloseable {

    /** Each piece passes through several threads of the server, which is slow on a busy host. */
    private static final int PIECE_BYTES = 256 * 1024;

    private final List<ReplicaCommand.Exported> states;
    private final List<String> leftOut;
    private final CRC32C checksum = new CRC32C();
    private ByteSource current;
    private int begun;
    private boolean hasEnded;

    BackupWriter(final long takenAtMs, final List<ReplicaCommand.Exported> states, final List<String> leftOut) {
        this.states = List.copyOf(states);
        this.leftOut = List.copyOf(leftOut);
        current = ByteSource.of(ByteBuffer.allocate(2 * (Long.BYTES + Integer.BYTES))
                .putLong(Backup.MAGIC)
                .putInt(Backup.FORMAT)
                .putLong(takenAtMs)
                .putInt(states.size())
                .flip());
    }

    /** The number of states in the backup. */
    public int stateCount() {
        return states.size();
    }

    /** For each durable state that a partial backup lacks, its name and the reason. */
    public List<String> leftOut() {
        return leftOut;
    }

    /** About the length of the file. */
    public long estimatedBytes() {
        return states.stream()
                .mapToLong(ReplicaCommand.Exported::estimatedBytes)
                .sum();
    }

    /**
     * The next bytes of the file; empty after the last. May block, and must be called by one thread at a time.
     *
     * @throws IOException if a state was given up, or this writer is closed
     */
    public Optional<byte[]> next() throws IOException {
        if (hasEnded) {
            return Optional.empty();
        }
        try {
            if (current.remainingBytes() > 0) {
                return counted(current.takeUpTo(PIECE_BYTES));
            }
            if (begun > 0) {
                states.get(begun - 1).state().close();
            }
            if (begun < states.size()) {
                return counted(begin(states.get(begun++)));
            }
        } catch (final FrozenState.GivenUp e) {
            throw e.getCause();
        }
        hasEnded = true;
        return Optional.of(ByteBuffer.allocate(Integer.BYTES)
                .putInt((int) checksum.getValue())
                .array());
    }

    /** Returns what precedes the snapshot. */
    private byte[] begin(final ReplicaCommand.Exported exported) {
        exported.state().awaitTurn().join();
        current = exported.state().encode();
        // A slow client must not keep other states waiting.
        exported.state().endTurn();
        return ByteBuffer.allocate(2 * Integer.BYTES + exported.label().length)
                .putInt(exported.label().length)
                .put(exported.label())
                .putInt(current.remainingBytes())
                .array();
    }

    private Optional<byte[]> counted(final byte[] piece) {
        checksum.update(piece);
        return Optional.of(piece);
    }

    /** Lets go of all states. Safe from any thread. */
    @Override
    public void close() {
        states.forEach(exported -> exported.state().close());
    }
}
