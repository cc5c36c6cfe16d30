/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What the plan wants for one seat.
 *
 * @param line the active node, followed by the standbys
 * @param from the holder that is to hand over. No other holder gives way, so an outdated plan takes no role away.
 */
public record Order(List<NodeId> line, Optional<NodeId> from) {

    /** Nobody is to ask for the seat. */
    public static final Order NONE = new Order(List.of(), Optional.empty());

    /** Whether the holder in this queue has yet to hand over. */
    boolean isMoving(final List<NodeId> queue) {
        return from.isPresent() && queue.indexOf(from.get()) == 0;
    }
}
