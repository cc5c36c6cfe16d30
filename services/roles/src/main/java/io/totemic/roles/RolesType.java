/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.roles;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.lock.LockEngine;
import io.totemic.lock.engine.LockQueues;
import io.totemic.lock.engine.LockType;
import io.totemic.protocol.Shown;
import io.totemic.replicated.StateKind;
import io.totemic.spi.Content;
import io.totemic.spi.OpenState;
import io.totemic.spi.OpenStates;
import io.totemic.spi.StateType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.function.Supplier;

/** Roles, as the rest of a node knows them. Their replicated state is a lock table. */
@InternalApi
public final class RolesType implements StateType {

    /** The groups in which the nodes plan. The lock table has the name of that group. */
    static final StateKind PLANNING = new StateKind("planning", "planning of roles", LockEngine.OF_ROLES);

    public static final StateKind KIND = new StateKind("roles", "roles", LockEngine.TABLES.groupOf(PLANNING.prefix()));

    private static final int REMEMBERED_FROM_LOCKS = 100;

    /** By the state of a large table. Pages and meters ask each second, but roles seldom change. */
    private static final Map<Object, Content> REMEMBERED = Collections.synchronizedMap(new WeakHashMap<>());

    /** The owners of each workload. */
    public record Workloads(SortedMap<String, Roles.Owners> owners) implements Content {
        @Override
        public Integer size() {
            return owners.size();
        }

        @Override
        public Map<String, Long> counts() {
            final Map<String, Long> counts = new TreeMap<>(Map.of("redundant", 0L, "single", 0L, "vacant", 0L));
            owners.values().forEach(each -> counts.merge(stateOf(each), 1L, Long::sum));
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

    @Override
    public StateKind kind() {
        return KIND;
    }

    @Override
    public List<StateKind> otherKinds() {
        return List.of(PLANNING);
    }

    @Override
    public OpenState keep(final TotemicNode node, final String name) {
        return new LockType().open(node, PLANNING.groupOf(name));
    }

    @Override
    public boolean holdsData() {
        return false;
    }

    @Override
    public Content inspect(final String group, final Content ofReplica, final OpenStates open) {
        if (!(ofReplica instanceof LockQueues locks)) {
            return ofReplica;
        }
        final Supplier<Content> workloads = () -> new Workloads(
                Roles.inspect(open, KIND.nameOf(group), locks.from().apply("")));
        return locks.size() < REMEMBERED_FROM_LOCKS
                ? workloads.get()
                : REMEMBERED.computeIfAbsent(locks.state(), changed -> workloads.get());
    }

    @Override
    public List<String> troubles() {
        return List.of("vacant");
    }

    @Override
    public List<Warning> warnings(final String name, final Map<String, Long> counts) {
        final long vacant = counts.getOrDefault("vacant", 0L);
        final String sentence = "no node is active for " + vacant + " of the workloads of the roles " + Shown.text(name)
                + "; see totemic data roles";
        return vacant == 0 ? List.of() : List.of(new Warning(sentence, true));
    }

    @Override
    public List<Metric> metrics() {
        final String help = "Workloads that have no node (vacant), one node (single), or more (redundant).";
        return List.of(new Metric("role_workloads", false, help, "vacant", "single", "redundant"));
    }
}
