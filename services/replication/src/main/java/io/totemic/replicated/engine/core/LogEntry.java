/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.ByteSource;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A step of a state machine as it is stored, and sent to a replica that has missed it. Big-endian:
 *
 * <pre>
 * version  life i64, epoch i64, index i64, lineage i64
 * member   node i32, number i32
 *
 * command  u8 = 1, version, member, length i32, command
 * round    u8 = 2, version, replicas i32, number of members i32, members that stayed
 *          u8 = 3 in its place if the round has the mark of the second edition; u8 = 4 if it has that of the third too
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

    /**
     * The members have agreed to continue, as so many replicas. Marks among those that stayed say which rules hold from
     * here on. A new round has those of upkeep and editions wherever they apply, but the logs that releases before 0.6
     * have stored may lack them.
     */
    record Agreed(Version version, int replicas, SortedSet<GroupMember> stayed) implements LogEntry {

        /** The state keeps its guests. No replica and no guest has this number. */
        public static final GroupMember GUESTS = new GroupMember(NodeId.of(1), -1);

        /** A queue follows at least the second edition of its rules. */
        public static final GroupMember SECOND_EDITION = new GroupMember(NodeId.of(1), -2);

        /** The state keeps its stored limit. */
        public static final GroupMember UPKEEP = new GroupMember(NodeId.of(1), -3);

        /** A queue follows the third edition of its rules, and a map sweeps its fences. */
        public static final GroupMember THIRD_EDITION = new GroupMember(NodeId.of(1), -4);

        /** The round has skipped places without beginning a new life. */
        public static final GroupMember RESUMED = new GroupMember(NodeId.of(1), -5);

        @Override
        public int sizeBytes() {
            return 1 + Version.BYTES + 2 * Integer.BYTES + stayed.size() * MEMBER_BYTES;
        }

        @Override
        public void encode(final ByteBuffer buffer) {
            version.encode(buffer.put(kind()));
            buffer.putInt(replicas).putInt(stayed.size());
            stayed.forEach(member -> put(buffer, member));
        }

        private byte kind() {
            if (!stayed.contains(SECOND_EDITION)) {
                return 2;
            }
            return (byte) (stayed.contains(THIRD_EDITION) ? 4 : 3);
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
        read(ByteSource.of(buffer), entries::add);
        return entries;
    }

    /** The same without a list: each entry is passed on before the next is read. */
    static void read(final ByteSource bytes, final Consumer<LogEntry> entries) {
        for (int number = 1; bytes.remainingBytes() > 0; number++) {
            final LogEntry entry;
            try {
                entry = next(bytes);
            } catch (final BufferUnderflowException e) {
                throw new IllegalArgumentException("entry " + number + " is longer than its record", e);
            }
            entries.accept(entry);
        }
    }

    private static LogEntry next(final ByteSource bytes) {
        final byte kind = bytes.take(1)[0];
        return switch (kind) {
            case 1 -> new Executed(version(bytes), member(bytes), bytes.take(bytes.takeInt()));
            case 2, 3, 4 -> new Agreed(version(bytes), bytes.takeInt(), members(bytes));
            default -> throw new IllegalArgumentException("an entry has kind " + kind + ", must have 1 to 4");
        };
    }

    private static Version version(final ByteSource bytes) {
        return Version.decode(ByteBuffer.wrap(bytes.take(Version.BYTES)));
    }

    private static GroupMember member(final ByteSource bytes) {
        return new GroupMember(new NodeId(bytes.takeInt()), bytes.takeInt());
    }

    private static SortedSet<GroupMember> members(final ByteSource bytes) {
        final TreeSet<GroupMember> members = new TreeSet<>();
        for (int left = bytes.takeInt(); left > 0; left--) {
            members.add(member(bytes));
        }
        return Collections.unmodifiableSortedSet(members);
    }
}
