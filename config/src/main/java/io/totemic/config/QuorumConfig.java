/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.config;

import io.totemic.protocol.TieBreaker;
import java.util.Objects;
import java.util.Optional;

/**
 * Effective settings of the votequorum service.
 *
 * <p>Source: votequorum(5).
 *
 * @param provider {@code corosync_votequorum}; empty if votes are not counted, so that every configuration is quorate
 * @param expectedVotes the configured value, or the votes of the nodelist and of a device whose votes are derived
 * @param votes votes of this node if it is not in the nodelist
 * @param twoNode whether one of two nodes remains quorate alone
 * @param waitForAll whether all nodes must have been present before the cluster is quorate; follows {@code two_node} if
 *     the key is absent
 * @param waitForAllAutomatic whether the key {@code wait_for_all} is absent
 * @param lastManStanding whether the expected votes are reduced to the remaining nodes after a loss
 * @param lastManStandingWindowMs time after the loss at which this happens
 * @param tieBreaker determines which of two equal halves remains quorate
 * @param allowDownscale whether the votes of a node that leaves are no longer expected
 * @param expectedVotesTracking whether the highest number of expected votes is remembered
 * @param device the quorum device, if one is configured
 * @param isFenced whether {@code totemic.fencing} is {@code external}
 */
public record QuorumConfig(
        String provider,
        int expectedVotes,
        int votes,
        boolean twoNode,
        boolean waitForAll,
        boolean waitForAllAutomatic,
        boolean lastManStanding,
        int lastManStandingWindowMs,
        TieBreaker tieBreaker,
        boolean allowDownscale,
        boolean expectedVotesTracking,
        Optional<QuorumDeviceConfig> device,
        boolean isFenced) {

    public QuorumConfig {
        Objects.requireNonNull(provider, "provider");
        Objects.requireNonNull(tieBreaker, "tieBreaker");
        Objects.requireNonNull(device, "device");
    }
}
