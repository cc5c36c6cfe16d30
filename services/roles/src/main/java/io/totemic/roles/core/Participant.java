/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;

/** A node that takes part, with what it has said of itself. */
record Participant(NodeId node, RoleMessage.Offer offer, RoleMessage.Condition condition) {

    boolean accepts(final String workload) {
        return !condition.isDraining() && offer.workloads().contains(workload) && !refuses(workload);
    }

    boolean refuses(final String workload) {
        return condition.refused().contains(workload);
    }
}
