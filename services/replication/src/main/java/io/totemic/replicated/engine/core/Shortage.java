/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import io.totemic.protocol.NodeSet;

/**
 * Why the members of a round do not continue: an absent replica may have the most recent state, or that state is lost.
 *
 * @param round the round in which they reported what they have
 * @param knowing nodes whose replica has a state
 * @param forgotten nodes whose replica has none since its start
 * @param isLost whether one of these replicas had a more recent state before its start than any has now
 * @param isDurable whether the state is durable; then nodes whose file is damaged are among the forgotten
 * @param missingDisks how many more durable replicas are needed before anything can be confirmed
 * @param absent nodes of the roster without a member; empty if the round has no roster
 * @param hasTooFewCopies whether they have the most recent state, but are no majority of the replicas
 * @param restores the backups from which they were restored
 */
public record Shortage(
        Round round,
        NodeSet knowing,
        NodeSet forgotten,
        boolean isLost,
        boolean isDurable,
        int missingDisks,
        NodeSet absent,
        boolean hasTooFewCopies,
        Restores restores) {}
