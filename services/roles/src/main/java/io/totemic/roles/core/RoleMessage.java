/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the participants of a set of roles tell each other. None of it is needed for exclusion. */
public sealed interface RoleMessage {

    /** What a node was opened with. It also asks the planner for the whole plan. */
    record Offer(Set<String> workloads, int actives, int standbys, boolean isSpare, int maxActive)
            implements RoleMessage {}

    /**
     * What a node cannot do at present.
     *
     * @param isBackingOff whether no running role may be moved to it for the sake of balance
     * @param refused the workloads that it gives up by itself, and does not take
     * @param isUnproven whether no {@code onActive} has returned since its start or its last failure
     */
    record Condition(boolean isDraining, boolean isBackingOff, Set<String> refused, boolean isUnproven)
            implements RoleMessage {

        static final Condition WELL = new Condition(false, false, Set.of(), false);
    }

    /**
     * The plan, or changes to it.
     *
     * @param basis the place of the table that it was made for
     * @param regulars the nodes that have taken part and are no spares, so that the next planner knows who is missing
     */
    record Orders(Place basis, boolean isWhole, List<NodeId> regulars, Map<Seat, Order> bySeat)
            implements RoleMessage {}
}
