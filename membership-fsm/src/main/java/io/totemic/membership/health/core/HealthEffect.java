/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.health.core;

import io.totemic.protocol.NodeSet;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.message.Beacon;
import java.util.List;

/** What {@link HealthCheck} and {@link Exclusions} ask for. */
public sealed interface HealthEffect {

    /** Send a beacon to these nodes. */
    record Send(NodeSet peers, Beacon beacon) implements HealthEffect {}

    /** Form a ring without these candidates. */
    record Exclude(List<SickNode> culprits) implements HealthEffect {}

    /**
     * The ring has stood still for a deadline, and only these nodes answer this one in time on all streams. Replaces
     * the previous set, and is empty at other times.
     */
    record Witnesses(NodeSet nodes) implements HealthEffect {}

    /** Log that a node stays out for this time, because only another attempt can show whether it has recovered. */
    record Banned(SickNode culprit, long holdNs) implements HealthEffect {}
}
