/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory.core;

import io.totemic.protocol.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a node tells the others about memory. Big-endian; later builds may append to it.
 *
 * <pre>
 * number of budgets u16, and for each: node i32, bytes i64
 * number of states u16, and for each: length of its group's name u8, the name in UTF-8, bytes i64
 * size of the regions of its heap i64, which may be missing
 * limit of its disk i64, which is missing if it has none
 * </pre>
 *
 * @param budgets the budget of the sender, and those that it has heard of
 * @param states the bytes that the large states on the sender need, by their groups
 * @param regionBytes see {@link Padding#bytes}
 * @param diskLimitBytes see {@link DiskLimits}
 */
public record Announcement(
        SortedMap<NodeId, Long> budgets, SortedMap<String, Long> states, long regionBytes, long diskLimitBytes) {
    /** No list is longer. */
    public static final int ENTRIES_MAX = 1_024;

    /** No number is greater, so that no sum overflows. */
    public static final long BYTES_MAX = 1L << 40;

    private static final int NAME_BYTES_MAX = 255;

    /** The bytes of the message. */
    public byte[] encode() {
        final int namesLength = states.keySet().stream()
                .mapToInt(group -> group.getBytes(StandardCharsets.UTF_8).length)
                .sum();
        final ByteBuffer buffer = ByteBuffer.allocate(2 * Character.BYTES
                + budgets.size() * (Integer.BYTES + Long.BYTES)
                + states.size() * (1 + Long.BYTES)
                + namesLength
                + (diskLimitBytes == DiskLimits.NONE ? 1 : 2) * Long.BYTES);
        buffer.putChar((char) budgets.size());
        budgets.forEach((node, bytes) -> buffer.putInt(node.value()).putLong(bytes));
        buffer.putChar((char) states.size());
        states.forEach((group, bytes) -> {
            final byte[] name = group.getBytes(StandardCharsets.UTF_8);
            buffer.put((byte) name.length).put(name).putLong(bytes);
        });
        buffer.putLong(regionBytes);
        return (buffer.hasRemaining() ? buffer.putLong(diskLimitBytes) : buffer).array();
    }

    /** Empty unless the bytes are an announcement. */
    public static Optional<Announcement> decode(final byte[] bytes) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes);
        final SortedMap<NodeId, Long> budgets = new TreeMap<>();
        final SortedMap<String, Long> states = new TreeMap<>();
        try {
            for (long left = within(buffer.getChar(), 0, ENTRIES_MAX); left > 0; left--) {
                budgets.put(new NodeId(buffer.getInt()), within(buffer.getLong(), 1, BYTES_MAX));
            }
            for (long left = within(buffer.getChar(), 0, ENTRIES_MAX); left > 0; left--) {
                final byte[] name = new byte[Byte.toUnsignedInt(buffer.get())];
                buffer.get(name);
                final String group = new String(name, StandardCharsets.UTF_8);
                // A byte that is no UTF-8 has become three.
                within(group.getBytes(StandardCharsets.UTF_8).length, 0, NAME_BYTES_MAX);
                states.put(group, within(buffer.getLong(), 0, BYTES_MAX));
            }
            final long regionBytes = buffer.hasRemaining() ? within(buffer.getLong(), 0, BYTES_MAX) : 0;
            final long diskLimitBytes =
                    buffer.hasRemaining() ? within(buffer.getLong(), 0, BYTES_MAX) : DiskLimits.NONE;
            return Optional.of(new Announcement(budgets, states, regionBytes, diskLimitBytes));
        } catch (final BufferUnderflowException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static long within(final long number, final long least, final long most) {
        if (number < least || number > most) {
            throw new IllegalArgumentException(number + " must be " + least + ".." + most);
        }
        return number;
    }
}
