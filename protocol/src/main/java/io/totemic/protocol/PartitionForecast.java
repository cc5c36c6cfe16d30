/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.Optional;

/**
 * The quorum decision of one part of a partition that has not happened.
 *
 * @param nodes of the part
 * @param atOnce the decision when the part has become a configuration
 * @param afterWindow the decision after last_man_standing_window; empty if no window would run
 * @param withDevice the decision if the quorum device chooses this part, whereas {@code atOnce} is without its votes;
 *     empty if there is no device
 */
public record PartitionForecast(
        NodeSet nodes,
        QuorumExplanation atOnce,
        Optional<QuorumExplanation> afterWindow,
        Optional<QuorumExplanation> withDevice) {

    /** A forecast for a cluster without a quorum device. */
    public PartitionForecast(
            final NodeSet nodes, final QuorumExplanation atOnce, final Optional<QuorumExplanation> afterWindow) {
        this(nodes, atOnce, afterWindow, Optional.empty());
    }
}
