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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Encodes a table that has one exclusive lock: its token, then the holder and those that wait. */
public final class SingleLockCodec {

    private static final int OWNER_BYTES = 2 * Integer.BYTES + Long.BYTES;

    private SingleLockCodec() {}

    public static byte[] encode(final TableState state, final String key) {
        final LockQueue queue = state.queue(key);
        final ByteBuffer buffer = ByteBuffer.allocate(
                        2 * Long.BYTES + queue.line().size() * OWNER_BYTES)
                .putLong(queue.token().life())
                .putLong(queue.token().index());
        queue.line().stream()
                .map(Wish::owner)
                .forEach(owner -> buffer.putInt(owner.replica().node().value())
                        .putInt(owner.replica().number())
                        .putLong(owner.requestNumber()));
        return buffer.array();
    }

    /** Throws as {@link TableCodec#decode} does. */
    public static TableState decode(final byte[] bytes, final String key) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        final Place token = new Place(buffer.getLong(), buffer.getLong());
        final List<Wish> wishes = new ArrayList<>();
        while (buffer.hasRemaining()) {
            final GroupMember replica = new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
            wishes.add(new Wish(new Owner(replica, buffer.getLong()), false));
        }
        final var queue = new LockQueue(WaitingLine.of(wishes), token, Place.NONE, false, null);
        return TableState.received(Map.of(key, queue), token.life(), Place.NONE);
    }
}
