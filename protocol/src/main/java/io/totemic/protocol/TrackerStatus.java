/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.SortedMap;

/**
 * Counters of the retransmit tracker since its start.
 *
 * @param receivedFrames data frames received from the network
 * @param duplicateFrames those that were stored already
 * @param droppedFrames those of a ring that was sealed or given up
 * @param forgedFrames those in the name of a node that cannot have numbered them
 * @param droppedTokens tokens that were duplicates, of another ring, or unexpected
 * @param retransmittedFrames frames sent again for other members
 * @param requestedFrames frames requested from other members
 * @param timesSlow how often each node was found to slow the ring down, as seen from here; nodes that never did are not
 *     included
 */
public record TrackerStatus(
        long receivedFrames,
        long duplicateFrames,
        long droppedFrames,
        long forgedFrames,
        long droppedTokens,
        long retransmittedFrames,
        long requestedFrames,
        SortedMap<NodeId, Long> timesSlow) {}
