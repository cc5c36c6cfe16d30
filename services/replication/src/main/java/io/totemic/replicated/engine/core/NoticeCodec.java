/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.engine.core.ReplicaMessage.Notice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a {@link Notice}. Big-endian:
 *
 * <pre>
 * overdue    u8 = 12, can be spared u8, number of members u16, and for each its node i32 and number i32
 * stalled    u8 = 13
 * aside      u8 = 14, number i64
 * back       u8 = 15
 * troubles   u8 = 16, flags u8: 1 cannot store, 2 cannot encode
 * </pre>
 */
final class NoticeCodec {
    private static final byte OVERDUE = 12;
    private static final byte STALLED = 13;
    private static final byte ASIDE = 14;
    private static final byte BACK = 15;
    private static final byte TROUBLES = 16;

    private NoticeCodec() {}

    /** Whether a message that begins with this byte is a notice. */
    static boolean isNotice(final byte kind) {
        return kind >= OVERDUE && kind <= TROUBLES;
    }

    static byte[] encode(final Notice notice) {
        if (notice instanceof ReplicaMessage.Overdue overdue) {
            final ByteBuffer buffer = ByteBuffer.allocate(
                            2 + Short.BYTES + overdue.awaited().size() * LogEntry.MEMBER_BYTES)
                    .put(OVERDUE)
                    .put((byte) (overdue.canBeSpared() ? 1 : 0))
                    .putChar((char) overdue.awaited().size());
            overdue.awaited()
                    .forEach(member -> buffer.putInt(member.node().value()).putInt(member.number()));
            return buffer.array();
        }
        if (notice instanceof ReplicaMessage.Aside aside) {
            return ByteBuffer.allocate(1 + Long.BYTES)
                    .put(ASIDE)
                    .putLong(aside.number())
                    .array();
        }
        if (notice instanceof ReplicaMessage.Troubles troubles) {
            return new byte[] {TROUBLES, (byte) ((troubles.cannotStore() ? 1 : 0) | (troubles.cannotEncode() ? 2 : 0))};
        }
        return new byte[] {notice instanceof ReplicaMessage.Back ? BACK : STALLED};
    }

    /** Reads what follows the first byte; null for another kind. Throws what {@link ReplicaMessage#decode} catches. */
    static Notice decode(final byte kind, final ByteBuffer buffer) {
        return switch (kind) {
            case OVERDUE -> {
                final boolean canBeSpared = buffer.get() != 0;
                final List<GroupMember> awaited = new ArrayList<>();
                for (int left = buffer.getChar(); left > 0; left--) {
                    awaited.add(new GroupMember(new NodeId(buffer.getInt()), buffer.getInt()));
                }
                yield new ReplicaMessage.Overdue(awaited, canBeSpared);
            }
            case STALLED -> new ReplicaMessage.Stalled();
            case ASIDE -> new ReplicaMessage.Aside(buffer.getLong());
            case BACK -> new ReplicaMessage.Back();
            case TROUBLES -> {
                final int flags = buffer.get();
                yield new ReplicaMessage.Troubles((flags & 1) != 0, (flags & 2) != 0);
            }
            default -> null;
        };
    }
}
