/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import static io.totemic.protocol.codec.FrameLayout.*;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.OlderJoin;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 3: 33 bytes, 4 bytes for each node of the two lists and an optional {@link Appendix}. A LEAVE has node id
 * 0 and the leaving node as the last entry of the failed list.
 */
final class JoinCodec {

    private JoinCodec() {}

    static int encode(final Join join, final MutableDirectBuffer buffer, final int offset) {
        putHeader(
                buffer, offset, TYPE_JOIN, 0, join.isLeave() ? 0 : join.sender().value());
        buffer.putInt(offset + JOIN_SYSTEM_FROM_OFFSET, join.sender().value(), ByteOrder.LITTLE_ENDIAN);
        final NodeSet failed = join.isLeave() ? join.failedList().minus(join.sender()) : join.failedList();
        final int failedCount = failed.size() + (join.isLeave() ? 1 : 0);
        buffer.putInt(offset + JOIN_PROC_COUNT_OFFSET, join.procList().size(), ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + JOIN_FAILED_COUNT_OFFSET, failedCount, ByteOrder.LITTLE_ENDIAN);
        buffer.putLong(offset + JOIN_RING_SEQ_OFFSET, join.ringSeq(), ByteOrder.LITTLE_ENDIAN);
        int at = putNodes(join.procList(), buffer, offset + JOIN_LISTS_OFFSET);
        at = putNodes(failed, buffer, at);
        if (join.isLeave()) {
            buffer.putInt(at, join.sender().value(), ByteOrder.LITTLE_ENDIAN);
            at += 4;
        }
        return Appendix.put(LevelBits.of(join.level()), join.nodelist(), join.release(), buffer, offset, at) - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < JOIN_LISTS_OFFSET) {
            return FrameFault.LENGTH;
        }
        final int proc = buffer.getInt(offset + JOIN_PROC_COUNT_OFFSET, order);
        final int failed = buffer.getInt(offset + JOIN_FAILED_COUNT_OFFSET, order);
        if (proc < 0 || proc > PROCESSOR_COUNT_MAX || failed < 0 || failed > PROCESSOR_COUNT_MAX) {
            return FrameFault.RANGE;
        }
        final int end = endOf(buffer, offset, order);
        if (length < end || !Appendix.isSane(buffer, offset + end, length - end, order)) {
            return FrameFault.LENGTH;
        }
        final int sender = buffer.getInt(offset + JOIN_SYSTEM_FROM_OFFSET, order);
        final boolean isLeave = buffer.getInt(offset + NODE_ID_OFFSET, order) == 0;
        if (sender == 0 || (isLeave && (failed == 0 || buffer.getInt(offset + end - 4, order) != sender))) {
            return FrameFault.RANGE;
        }
        final FrameFault fault = checkNodes(buffer, offset + JOIN_LISTS_OFFSET, offset + end);
        return fault != null
                        || Appendix.level(buffer, offset, end, length, order).isPresent()
                ? fault
                : FrameFault.OLDER_NODE;
    }

    /** Refuses the id 0 among the node ids between these offsets. */
    static FrameFault checkNodes(final DirectBuffer buffer, final int from, final int to) {
        for (int at = from; at < to; at += 4) {
            if (buffer.getInt(at) == 0) {
                return FrameFault.RANGE;
            }
        }
        return null;
    }

    static OlderJoin decodeOlder(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        final Join join = decode(buffer, offset, length, order, Level.OLDEST);
        final int end = endOf(buffer, offset, order);
        return new OlderJoin(
                join.sender(),
                join.isLeave() ? NodeSet.EMPTY : join.procList().minus(join.failedList()),
                join.ringSeq(),
                join.nodelist(),
                LevelBits.olderReleaseOf(Appendix.levelBits(buffer, offset, end, length, order)),
                join.release());
    }

    static Join decode(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        return decode(
                buffer,
                offset,
                length,
                order,
                Appendix.level(buffer, offset, endOf(buffer, offset, order), length, order)
                        .orElseThrow());
    }

    /** End of the two lists, relative to the start of the frame. */
    private static int endOf(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        return JOIN_LISTS_OFFSET
                + 4
                        * (buffer.getInt(offset + JOIN_PROC_COUNT_OFFSET, order)
                                + buffer.getInt(offset + JOIN_FAILED_COUNT_OFFSET, order));
    }

    private static Join decode(
            final DirectBuffer buffer, final int offset, final int length, final ByteOrder order, final Level level) {
        final int proc = buffer.getInt(offset + JOIN_PROC_COUNT_OFFSET, order);
        final int failed = buffer.getInt(offset + JOIN_FAILED_COUNT_OFFSET, order);
        final int end = endOf(buffer, offset, order);
        return new Join(
                new NodeId(buffer.getInt(offset + JOIN_SYSTEM_FROM_OFFSET, order)),
                getNodes(buffer, offset + JOIN_LISTS_OFFSET, proc, order),
                getNodes(buffer, offset + JOIN_LISTS_OFFSET + 4 * proc, failed, order),
                buffer.getLong(offset + JOIN_RING_SEQ_OFFSET, order),
                buffer.getInt(offset + NODE_ID_OFFSET, order) == 0,
                level,
                Appendix.nodelist(buffer, offset + end, length - end, order),
                Appendix.release(buffer, offset + end, length - end, order));
    }

    static int putNodes(final NodeSet nodes, final MutableDirectBuffer buffer, final int offset) {
        int at = offset;
        for (int i = 0; i < nodes.size(); i++) {
            buffer.putInt(at, nodes.get(i).value(), ByteOrder.LITTLE_ENDIAN);
            at += 4;
        }
        return at;
    }

    static NodeSet getNodes(final DirectBuffer buffer, final int offset, final int count, final ByteOrder order) {
        final List<NodeId> nodes = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            nodes.add(new NodeId(buffer.getInt(offset + 4 * i, order)));
        }
        return NodeSet.copyOf(nodes);
    }
}
