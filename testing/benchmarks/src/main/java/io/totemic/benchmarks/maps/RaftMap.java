/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.maps;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.raft.Settable;
import org.jgroups.raft.StateMachine;

/**
 * The least that makes a map of jgroups-raft: a hash table, without versions or protection against repeated writes. A
 * command is the length of its key as u8, the key, and for a write the value.
 */
final class RaftMap implements MeasuredMap, StateMachine {

    private static final byte[] NOTHING = {};

    private final Map<String, byte[]> entries = new ConcurrentHashMap<>();
    private final Settable raft;

    RaftMap(final Settable raft) {
        this.raft = raft;
    }

    @Override
    public CompletionStage<?> put(final String key, final byte[] value) {
        return call(key, value);
    }

    /** Through the log: the leader answers {@code getAsync} before a follower has confirmed that it still leads. */
    @Override
    public CompletionStage<byte[]> get(final String key) {
        return call(key, NOTHING);
    }

    @Override
    public byte[] getLocal(final String key) {
        return entries.getOrDefault(key, NOTHING);
    }

    private CompletionStage<byte[]> call(final String key, final byte[] value) {
        final byte[] name = key.getBytes(StandardCharsets.UTF_8);
        final byte[] command = ByteBuffer.allocate(1 + name.length + value.length)
                .put((byte) name.length)
                .put(name)
                .put(value)
                .array();
        try {
            return raft.setAsync(command, 0, command.length).thenApply(result -> result == null ? NOTHING : result);
        } catch (final Exception refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    @Override
    public byte[] apply(final byte[] data, final int offset, final int length, final boolean isAnswered) {
        final int keyBytes = Byte.toUnsignedInt(data[offset]);
        final String key = new String(data, offset + 1, keyBytes, StandardCharsets.UTF_8);
        if (length == 1 + keyBytes) {
            return entries.get(key);
        }
        entries.put(key, Arrays.copyOfRange(data, offset + 1 + keyBytes, offset + length));
        return null;
    }

    @Override
    public void readContentFrom(final DataInput in) throws IOException {
        entries.clear();
        for (int left = in.readInt(); left > 0; left--) {
            final String key = in.readUTF();
            final byte[] value = new byte[in.readInt()];
            in.readFully(value);
            entries.put(key, value);
        }
    }

    @Override
    public void writeContentTo(final DataOutput out) throws IOException {
        out.writeInt(entries.size());
        for (final Map.Entry<String, byte[]> entry : entries.entrySet()) {
            out.writeUTF(entry.getKey());
            out.writeInt(entry.getValue().length);
            out.write(entry.getValue());
        }
    }
}
