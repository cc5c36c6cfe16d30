/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingId;
import java.util.List;

/**
 * Tells one member how far the disk of the sender has got with the rounds of its durable states. The sender numbers its
 * marks on each ring, and repeats them until the member has acknowledged their numbers.
 *
 * @param after the receipt has the latest mark of each round that has had one with a greater number than this
 * @param upTo and at most with this number
 * @param acknowledged the sender has received the marks of that member up to this number
 */
public record DiskReceipt(NodeId sender, RingId ringId, long after, long upTo, long acknowledged, List<Mark> marks)
        implements TotemMessage {

    /** With so many marks, a receipt is no longer than a token can be. */
    public static final int MARKS_MAX = 30;

    /** A round of the replicas of one state. No other round of any state on the ring has the same opener and number. */
    public record Round(NodeId node, int member, long number) {}

    /** The disk has the entries of this round up to this index. */
    public record Mark(Round round, long index) {}
}
