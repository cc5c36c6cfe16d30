/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.codec;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.message.Pulse;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Frame type 7. After the header: life u64, stamp u64, 1 for an echo u8, ring sequence u64, term u64, the margin or the
 * echoed stamp u64, the echoed life u64; the numbers of late, silent and stalling nodes and of ended lives, u16 each;
 * these lists; an optional {@link Appendix}.
 */
final class PulseCodec {

    private static final int LIFE_OFFSET = 13;
    private static final int STAMP_OFFSET = 21;
    private static final int KIND_OFFSET = 29;
    private static final int RING_SEQ_OFFSET = 30;
    private static final int TERM_OFFSET = 38;
    private static final int MARGIN_OFFSET = 46;
    private static final int ECHOED_STAMP_OFFSET = MARGIN_OFFSET;
    private static final int ECHOED_LIFE_OFFSET = 54;
    private static final int COUNTS_OFFSET = 62;
    private static final int LISTS_OFFSET = 70;
    private static final int NODE_LISTS = 3;
    private static final byte QUESTION = 0;
    private static final byte ECHO = 1;

    private PulseCodec() {}

    static int encode(final Pulse pulse, final MutableDirectBuffer buffer, final int offset) {
        final ByteOrder order = ByteOrder.LITTLE_ENDIAN;
        FrameLayout.putHeader(
                buffer, offset, FrameLayout.TYPE_PULSE, 0, pulse.sender().value());
        buffer.putLong(offset + LIFE_OFFSET, pulse.life(), order);
        buffer.putLong(offset + STAMP_OFFSET, pulse.stampNs(), order);
        if (pulse.body() instanceof Pulse.Question question) {
            buffer.putByte(offset + KIND_OFFSET, QUESTION);
            buffer.putLong(offset + RING_SEQ_OFFSET, question.ringSeq(), order);
            buffer.putLong(offset + TERM_OFFSET, question.termNs(), order);
            buffer.putLong(offset + MARGIN_OFFSET, question.marginNs(), order);
            buffer.putLong(offset + ECHOED_LIFE_OFFSET, 0, order);
        } else if (pulse.body() instanceof Pulse.Echo echo) {
            buffer.putByte(offset + KIND_OFFSET, ECHO);
            buffer.putLong(offset + RING_SEQ_OFFSET, echo.sinceRingSeq(), order);
            buffer.putLong(offset + TERM_OFFSET, echo.termNs(), order);
            buffer.putLong(offset + ECHOED_STAMP_OFFSET, echo.stampNs(), order);
            buffer.putLong(offset + ECHOED_LIFE_OFFSET, echo.life(), order);
        }
        final Pulse.Suspects suspects = pulse.suspects();
        int countAt = offset + COUNTS_OFFSET;
        int at = offset + LISTS_OFFSET;
        for (final NodeSet nodes : List.of(suspects.late(), suspects.silent(), suspects.stalling())) {
            buffer.putShort(countAt, (short) nodes.size(), order);
            countAt += Short.BYTES;
            at = JoinCodec.putNodes(nodes, buffer, at);
        }
        buffer.putShort(countAt, (short) pulse.endedLives().size(), order);
        for (final long life : pulse.endedLives()) {
            buffer.putLong(at, life, order);
            at += Long.BYTES;
        }
        return at - offset;
    }

    static FrameFault check(final DirectBuffer buffer, final int offset, final int length, final ByteOrder order) {
        if (length < LISTS_OFFSET) {
            return FrameFault.LENGTH;
        }
        final byte kind = buffer.getByte(offset + KIND_OFFSET);
        final int lives = count(NODE_LISTS, buffer, offset, order);
        if (buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET) == 0
                || lives > Pulse.ENDED_MAX
                || !isTime(buffer.getLong(offset + TERM_OFFSET, order))
                || !(kind == ECHO || (kind == QUESTION && isTime(buffer.getLong(offset + MARGIN_OFFSET, order))))) {
            return FrameFault.RANGE;
        }
        int nodesEnd = LISTS_OFFSET;
        for (int list = 0; list < NODE_LISTS; list++) {
            final int nodes = count(list, buffer, offset, order);
            if (nodes > FrameLayout.PROCESSOR_COUNT_MAX) {
                return FrameFault.RANGE;
            }
            nodesEnd += Integer.BYTES * nodes;
        }
        final int end = nodesEnd + Long.BYTES * lives;
        if (length < end || !Appendix.isSane(buffer, offset + end, length - end, order)) {
            return FrameFault.LENGTH;
        }
        return JoinCodec.checkNodes(buffer, offset + LISTS_OFFSET, offset + nodesEnd);
    }

    static Pulse decode(final DirectBuffer buffer, final int offset, final ByteOrder order) {
        final long ringSeq = buffer.getLong(offset + RING_SEQ_OFFSET, order);
        final long termNs = buffer.getLong(offset + TERM_OFFSET, order);
        final Pulse.Body body = buffer.getByte(offset + KIND_OFFSET) == ECHO
                ? new Pulse.Echo(
                        buffer.getLong(offset + ECHOED_LIFE_OFFSET, order),
                        buffer.getLong(offset + ECHOED_STAMP_OFFSET, order),
                        termNs,
                        ringSeq)
                : new Pulse.Question(ringSeq, termNs, buffer.getLong(offset + MARGIN_OFFSET, order));
        final NodeSet[] lists = new NodeSet[NODE_LISTS];
        int at = offset + LISTS_OFFSET;
        for (int list = 0; list < NODE_LISTS; list++) {
            final int nodes = count(list, buffer, offset, order);
            lists[list] = JoinCodec.getNodes(buffer, at, nodes, order);
            at += Integer.BYTES * nodes;
        }
        final List<Long> ended = new ArrayList<>();
        for (int i = 0; i < count(NODE_LISTS, buffer, offset, order); i++) {
            ended.add(buffer.getLong(at + i * Long.BYTES, order));
        }
        return new Pulse(
                new NodeId(buffer.getInt(offset + FrameLayout.NODE_ID_OFFSET, order)),
                buffer.getLong(offset + LIFE_OFFSET, order),
                buffer.getLong(offset + STAMP_OFFSET, order),
                body,
                new Pulse.Suspects(lists[0], lists[1], lists[2]),
                ended);
    }

    private static int count(final int list, final DirectBuffer buffer, final int offset, final ByteOrder order) {
        return Short.toUnsignedInt(buffer.getShort(offset + COUNTS_OFFSET + list * Short.BYTES, order));
    }

    private static boolean isTime(final long ns) {
        return ns >= 0 && ns <= Pulse.TIME_MAX_NS;
    }
}
