/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.quorum.lease.core;

import io.totemic.protocol.NodeId;

/**
 * The timers of one node that bear on leases, in ns.
 *
 * @param consensusNs the consensus timeout in force, which is the longest promise that the node makes
 * @param marginNs how long holders of locks may need to stop after the token timeout
 * @param holdNs how long an idle ring holds the token; part of the margin
 * @param silenceNs {@code totemic.silence}; 0 if it is off
 * @param clientLeaseNs {@code totemic.client_lease}; 0 if the node is no keeper
 */
public record LeaseSettings(
        NodeId self, long tokenNs, long consensusNs, long marginNs, long holdNs, long silenceNs, long clientLeaseNs) {

    /** The margin on a ring that watches for silence. */
    public static final long SILENCE_MARGIN_NS = 1_000_000_000L;

    /** The longest silence that this node can promise to wait for. */
    long patienceNs() {
        return Math.min(tokenNs, consensusNs);
    }

    /** How long after a token holders of locks may still act. */
    long noticeNs() {
        return tokenNs + marginNs;
    }
}
