/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeSet;

/**
 * What the pulses of {@code totemic.silence} show about the nodes outside the ring.
 *
 * @param watched the absent nodes whose current process has been a member; none unless the ring is primary
 * @param unready those that answer late, or whose return would interrupt the decision on quorum
 * @param stalling those in whose pulses some member keeps finding gaps
 */
public record PulseFindings(NodeSet watched, NodeSet unready, NodeSet stalling) {

    /** No node is watched. */
    public static final PulseFindings NONE = new PulseFindings(NodeSet.EMPTY, NodeSet.EMPTY, NodeSet.EMPTY);
}
