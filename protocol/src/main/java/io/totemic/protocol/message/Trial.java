/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.message;

import io.totemic.protocol.NodeId;
import io.totemic.protocol.Symptom;
import java.util.List;
import java.util.Optional;

/**
 * Tries a stream that a healthy ring may not use, but that the next ring needs, and tells what has become of the trials
 * of the other members. Not in Corosync.
 *
 * @param channel the stream on which this trial travels
 * @param round counts the rounds of the sender, in each of which it sends a short trial on each stream
 * @param stampMs the clock of the sender, which wraps around
 * @param longTrials how many long trials the sender has sent, including those of this round
 * @param distanceMs the round trip within which the sender reaches a majority of its ring, 0 to 65535; 0 if unknown
 * @param notes what the sender has received from each other member
 * @param paddingBytes how many bytes only make the frame long; 0 in a short trial
 */
public record Trial(
        NodeId sender,
        Beacon.Channel channel,
        int round,
        int stampMs,
        int longTrials,
        int distanceMs,
        List<Note> notes,
        int paddingBytes)
        implements TotemMessage {

    /**
     * What has arrived from {@code node}.
     *
     * @param stampMs the stamp of its last trial on this stream
     * @param heldMs how long ago that trial arrived; negative if none has
     * @param lacksLongTrial whether its last long trial has not arrived
     * @param fault what is wrong with the streams from that node to the sender
     */
    public record Note(NodeId node, int stampMs, int heldMs, boolean lacksLongTrial, Optional<Symptom> fault) {}

    public Trial {
        notes = List.copyOf(notes);
    }

    public boolean isLong() {
        return paddingBytes > 0;
    }
}
