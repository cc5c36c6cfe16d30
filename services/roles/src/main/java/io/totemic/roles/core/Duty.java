/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.protocol.NodeId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Where this node stands with one workload. */
final class Duty {

    /** What the listener takes itself for. It stays so until {@code onReleased} has returned. */
    enum Told {
        NOTHING,
        STANDBY,
        ACTIVE
    }

    final String workload;
    final SortedMap<Seat, Order> orders = new TreeMap<>();

    Told told = Told.NOTHING;
    Optional<Seat> requested = Optional.empty();

    /** Counts the grants of the request, which has another after each suspension; 0 while it has none. */
    int grant;

    /** The grant under which the listener was made active. */
    int toldGrant;

    boolean isLost;

    /** False once the application has removed the workload. */
    boolean isListed = true;

    /** Whether the node gives the role up. This is not taken back, since the application may have noticed. */
    boolean isEnding;

    Duty(final String workload) {
        this.workload = workload;
    }

    Order orderOf(final Seat seat) {
        return orders.getOrDefault(seat, Order.NONE);
    }

    /** The seat that this node is to hold or wait for. */
    Optional<Seat> seatOf(final NodeId node) {
        return orders.keySet().stream()
                .filter(seat -> orderOf(seat).line().contains(node))
                .findFirst();
    }
}
