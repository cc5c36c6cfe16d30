/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.lock.core.WaitingLine.Wish;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Encodes the state of a lock table, for replicas that lack it. Equal tables have equal bytes. */
public final class TableCodec {

    private static final int HEADER_BYTES = 3 * Long.BYTES;

    private static final int HAS_VALUE = 2;

    private TableCodec() {}

    /** The state as bytes. */
    public static byte[] encode(final TableState state) {
        final ByteBuffer buffer = ByteBuffer.allocate(HEADER_BYTES + (int) state.bytes());
        buffer.putLong(state.life());
        put(buffer, state.pastUntil());
        state.queues().forEach((key, queue) -> {
            final byte[] name = key.getBytes(StandardCharsets.UTF_8);
            buffer.putInt(name.length).put(name);
            put(buffer, queue.token());
            put(buffer, queue.lostAt());
            buffer.put((byte) ((queue.isLostAlone() ? 1 : 0) | (queue.value() == null ? 0 : HAS_VALUE)));
            if (queue.value() != null) {
                final byte[] value = queue.value().getBytes(StandardCharsets.UTF_8);
                buffer.putInt(value.length).put(value);
            }
            buffer.putInt(queue.line().size());
            for (final Wish wish : queue.line().stream().toList()) {
                buffer.putInt(wish.owner().replica().node().value())
                        .putInt(wish.owner().replica().number())
                        .putLong(wish.owner().requestNumber())
                        .put((byte) (wish.isShared() ? 1 : 0));
            }
        });
        final byte[] bytes = new byte[buffer.flip().remaining()];
        buffer.get(bytes);
        return bytes;
    }

    /**
     * The state that was encoded.
     *
     * @throws java.nio.BufferUnderflowException if the bytes end too early
     * @throws IllegalArgumentException if they are no state for another reason
     */
    public static TableState decode(final byte[] bytes) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        final long life = buffer.getLong();
        final Place pastUntil = token(buffer);
        final Map<String, LockQueue> queues = new TreeMap<>();
        while (buffer.hasRemaining()) {
            final String key = string(buffer, buffer.getInt());
            final Place token = token(buffer);
            final Place lostAt = token(buffer);
            final int flags = buffer.get();
            final String value = (flags & HAS_VALUE) == 0 ? null : string(buffer, buffer.getInt());
            final List<Wish> wishes = new ArrayList<>();
            for (int left = buffer.getInt(); left > 0; left--) {
                final GroupMember replica = new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
                wishes.add(new Wish(new Owner(replica, buffer.getLong()), buffer.get() != 0));
            }
            queues.put(key, new LockQueue(WaitingLine.of(wishes), token, lostAt, (flags & 1) != 0, value));
        }
        return TableState.received(queues, life, pastUntil);
    }

    private static String string(final ByteBuffer buffer, final int length) {
        if (length < 0 || length > buffer.remaining()) {
            throw new IllegalArgumentException("a key has " + length + " bytes of " + buffer.remaining());
        }
        final byte[] name = new byte[length];
        buffer.get(name);
        return new String(name, StandardCharsets.UTF_8);
    }

    private static void put(final ByteBuffer buffer, final Place token) {
        buffer.putLong(token.life()).putLong(token.index());
    }

    private static Place token(final ByteBuffer buffer) {
        return new Place(buffer.getLong(), buffer.getLong());
    }
}
