/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A step of a state machine as it is stored, and sent to a replica that has missed it. Big-endian:
 *
 * <pre>
 * version  life i64, epoch i64, index i64, lineage i64
 * member   node i32, number i32
 *
 * command  u8 = 1, version, member, length i32, command
 * round    u8 = 2, version, replicas i32, number of members i32, members that stayed
 * </pre>
 */
public sealed interface LogEntry {

    /** Length of an encoded member. */
    int MEMBER_BYTES = 2 * Integer.BYTES;

    /** The version of the state after this entry. */
    Version version();

    /** Length of the encoded entry. */
    int sizeBytes();

    /** Appends the entry to the buffer. */
    void encode(ByteBuffer buffer);

    /** The entry as it is stored. */
    default byte[] encode() {
        final ByteBuffer buffer = ByteBuffer.allocate(sizeBytes());
        encode(buffer);
        return buffer.array();
    }

    /** A command was applied. */
    record Executed(Version version, GroupMember sender, byte[] command) implements LogEntry {
        @Override
        public int sizeBytes() {
            return 1 + Version.BYTES + MEMBER_BYTES + Integer.BYTES + command.length;
        }

        @Override
        public void encode(final ByteBuffer buffer) {
            version.encode(buffer.put((byte) 1));
            put(buffer, sender);
            buffer.putInt(command.length).put(command);
        }
    }

    /** The members have agreed to continue, as so many replicas. */
    record Agreed(Version version, int replicas, SortedSet<GroupMember> stayed) implements LogEntry {
        @Override
        public int sizeBytes() {
            return 1 + Version.BYTES + 2 * Integer.BYTES + stayed.size() * MEMBER_BYTES;
        }

        @Override
        public void encode(final ByteBuffer buffer) {
            version.encode(buffer.put((byte) 2));
            buffer.putInt(replicas).putInt(stayed.size());
            stayed.forEach(member -> put(buffer, member));
        }
    }

    private static void put(final ByteBuffer buffer, final GroupMember member) {
        buffer.putInt(member.node().value()).putInt(member.number());
    }

    /**
     * Decodes entries that follow each other.
     *
     * @throws IllegalArgumentException if the bytes are anything else
     */
    static List<LogEntry> decode(final byte[] bytes) {
        return decode(ByteBuffer.wrap(bytes));
    }

    /** The same for the rest of a buffer. */
    static List<LogEntry> decode(final ByteBuffer buffer) {
        final List<LogEntry> entries = new ArrayList<>();
        try {
            while (buffer.hasRemaining()) {
                final byte kind = buffer.get();
                entries.add(
                        switch (kind) {
                            case 1 -> new Executed(Version.decode(buffer), member(buffer), command(buffer));
                            case 2 -> new Agreed(Version.decode(buffer), buffer.getInt(), members(buffer));
                            default ->
                                throw new IllegalArgumentException("an entry has kind " + kind + ", must have 1 or 2");
                        });
            }
        } catch (final BufferUnderflowException e) {
            throw new IllegalArgumentException("entry " + (entries.size() + 1) + " is longer than its record", e);
        }
        return entries;
    }

    private static GroupMember member(final ByteBuffer buffer) {
        return new GroupMember(new NodeId(buffer.getInt()), buffer.getInt());
    }

    private static SortedSet<GroupMember> members(final ByteBuffer buffer) {
        final TreeSet<GroupMember> members = new TreeSet<>();
        for (int left = buffer.getInt(); left > 0; left--) {
            members.add(member(buffer));
        }
        return Collections.unmodifiableSortedSet(members);
    }

    private static byte[] command(final ByteBuffer buffer) {
        final int length = buffer.getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new BufferUnderflowException();
        }
        final byte[] command = new byte[length];
        buffer.get(command);
        return command;
    }
}
