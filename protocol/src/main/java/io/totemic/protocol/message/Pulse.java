/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import java.util.List;

/**
 * Asks a node for a promise, or answers such a question. Not in Corosync.
 *
 * @param life the epoch of the sender's process
 * @param stampNs the clock of the sender
 * @param suspects whom the sender suspects
 * @param endedLives processes that the sender knows to have ended; at most {@link #ENDED_MAX}
 */
public record Pulse(NodeId sender, long life, long stampNs, Body body, Suspects suspects, List<Long> endedLives)
        implements TotemMessage {

    public static final int ENDED_MAX = 8;

    /** No timer is longer, and sums of such times do not overflow. */
    public static final long TIME_MAX_NS = 1L << 53;

    /** A question or its answer. */
    public sealed interface Body {}

    /**
     * Asks for a promise of {@code termNs}.
     *
     * @param ringSeq the last ring that the sender has synchronised
     * @param marginNs how long holders of locks on the sender may need to stop after the term
     */
    public record Question(long ringSeq, long termNs, long marginNs) implements Body {}

    /**
     * Answers the question with this life and stamp: "For {@code termNs} after it arrived, I synchronise no ring
     * without you."
     *
     * @param termNs 0 if nothing is promised
     * @param sinceRingSeq the asker was on all rings to which the sender has contributed from this one on
     */
    public record Echo(long life, long stampNs, long termNs, long sinceRingSeq) implements Body {}

    /**
     * Nodes whose answers are missing.
     *
     * @param late for some pulses
     * @param silent for a whole term
     * @param stalling again and again
     */
    public record Suspects(NodeSet late, NodeSet silent, NodeSet stalling) {
        public static final Suspects NONE = new Suspects(NodeSet.EMPTY, NodeSet.EMPTY, NodeSet.EMPTY);

        /** Whether nobody is suspected of anything. */
        public boolean isEmpty() {
            return late.isEmpty() && silent.isEmpty() && stalling.isEmpty();
        }
    }

    public Pulse {
        endedLives = List.copyOf(endedLives);
    }
}
