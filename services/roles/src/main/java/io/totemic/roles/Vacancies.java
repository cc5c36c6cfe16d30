/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.protocol.Shown;
import io.totemic.roles.core.Beat;
import io.totemic.roles.core.Queues;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Logs the workloads of this node that no node has been active for. Part of the actor. */
final class Vacancies {

    private static final long PERIOD_TICKS = Beat.ticksOf(30_000);
    private static final int NAMED_MAX = 5;

    private final OpenRoles open;
    private long ticks;
    private Set<String> vacant = Set.of();
    private Set<String> logged = Set.of();

    Vacancies(final OpenRoles open) {
        this.open = open;
    }

    /** {@code queues} is empty while the table is not in force. A workload counts if two looks in a row find it so. */
    void onTick(final Optional<Queues> queues) {
        if (++ticks % PERIOD_TICKS != 0 || queues.isEmpty()) {
            return;
        }
        final Set<String> before = vacant;
        vacant = new TreeSet<>(open.workloads);
        queues.get().all().keySet().forEach(seat -> vacant.remove(seat.workload()));
        final List<String> lasting = vacant.stream().filter(before::contains).toList();
        if (!logged.containsAll(lasting)) {
            OpenRoles.LOG.warn(
                    "{}: no node is active for {} workloads, such as {}. Look for listeners that fail, for nodes that"
                            + " drain, and at Redundancy.maxActive",
                    open.group,
                    lasting.size(),
                    Shown.text(String.join(", ", lasting.subList(0, Math.min(NAMED_MAX, lasting.size())))));
        }
        logged = Set.copyOf(lasting);
    }
}
