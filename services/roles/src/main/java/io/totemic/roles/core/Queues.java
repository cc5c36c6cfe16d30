/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles.core;

import io.totemic.lock.core.TableState;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The lock table of a set of roles at one place. */
public record Queues(TableState table, Place place) {

    /**
     * The key of a lock that all participants share. A node loses it at the same place as its seats, so a plan never
     * sees half of a failure.
     */
    public static final String PRESENCE = "nodes";

    /** The participants, the most senior first. */
    List<NodeId> present() {
        return table.holders(PRESENCE);
    }

    /** The holder of a seat, followed by those that wait. */
    List<NodeId> of(final Seat seat) {
        return table.line(seat.key());
    }

    /** The queues that are not empty, in the order of their keys. */
    public Map<Seat, List<NodeId>> all() {
        final Map<Seat, List<NodeId>> all = new LinkedHashMap<>();
        table.keysFrom("").forEach(key -> Seat.ofKey(key).ifPresent(seat -> all.put(seat, table.line(key))));
        all.values().removeIf(List::isEmpty);
        return all;
    }
}
