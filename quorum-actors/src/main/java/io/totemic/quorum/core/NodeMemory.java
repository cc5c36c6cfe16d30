/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.core;

import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * What a node brings to its first ring.
 *
 * @param record what it had stored of the roster; empty if it has never been in a quorate ring, or has lost that
 * @param isDamaged whether it has lost something that may have denied it quorum
 * @param lost what it knows of a record that it has lost
 * @param randomBits differ at each start of each node; a new cluster takes its identity from them
 * @param hasReplicatedData whether the node has the state of a map or another state machine by now
 */
public record NodeMemory(
        Optional<RosterRecord> record,
        boolean isDamaged,
        LostRoster lost,
        long randomBits,
        BooleanSupplier hasReplicatedData) {}
