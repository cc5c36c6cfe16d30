/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.status;

import io.totemic.annotation.InternalApi;
import io.totemic.inspection.Content;
import io.totemic.roles.Roles;
import io.totemic.spi.OpenStates;
import io.totemic.spi.ReplicaRegistry.Inspection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/** What the lists and the metrics say of the inside of queues, topics and roles. Safe from any thread. */
@InternalApi
public final class StateCounts {

    private static final int REMEMBERED_FROM_LOCKS = 100;

    /** By the state of a large table. Pages and meters ask each second, but roles seldom change. */
    private static final Map<Object, SortedMap<String, Roles.Owners>> OWNERS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private StateCounts() {}

    /** The owners of each workload; empty unless this is the table of a set of roles. */
    public static Optional<SortedMap<String, Roles.Owners>> ownersOf(final Inspection replica, final OpenStates open) {
        final String group = replica.status().group();
        if (StateKind.of(group) != StateKind.ROLES || !(replica.content() instanceof Content.LockQueues locks)) {
            return Optional.empty();
        }
        final Supplier<SortedMap<String, Roles.Owners>> owners = () ->
                Roles.inspect(open, StateKind.ROLES.nameOf(group), locks.from().apply(""));
        return Optional.of(
                locks.size() < REMEMBERED_FROM_LOCKS
                        ? owners.get()
                        : OWNERS.computeIfAbsent(locks.state(), changed -> owners.get()));
    }

    /** By what is counted, in the order in which people read it; empty for other kinds of state. */
    public static Map<String, Long> of(final Inspection replica, final OpenStates open) {
        final Map<String, Long> counts = new LinkedHashMap<>();
        if (replica.content() instanceof Content.Jobs jobs) {
            counts.put("waiting", (long) jobs.waiting());
            counts.put("ready", (long) jobs.ready());
            counts.put("claimed", (long) jobs.claimed());
            counts.put("dead", (long) jobs.dead());
            counts.put("consumers", (long) jobs.consumers());
        } else if (replica.content() instanceof Content.Events events) {
            counts.put("removed", events.removed());
        }
        ownersOf(replica, open).ifPresent(all -> {
            List.of("redundant", "single", "vacant").forEach(state -> counts.put(state, 0L));
            all.values().forEach(owners -> counts.merge(stateOf(owners), 1L, Long::sum));
        });
        return counts;
    }

    private static String stateOf(final Roles.Owners owners) {
        return switch (owners.active().size() + owners.standby().size()) {
            case 0 -> "vacant";
            case 1 -> "single";
            default -> "redundant";
        };
    }
}
