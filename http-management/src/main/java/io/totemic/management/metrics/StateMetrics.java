/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import io.totemic.budget.BudgetUse;
import io.totemic.memory.StateUse;
import io.totemic.spi.StateType;
import io.totemic.spi.StateTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The metrics of the memory for replicated state: of the budget, and of each state. */
final class StateMetrics {
    private StateMetrics() {}

    static void addTo(final MetricFamilies families, final BudgetUse budget, final List<StateUse> states) {
        families.gauge("state_budget_used_bytes", "Memory that all states need together.", budget.usedBytes());
        families.gauge("state_budget_limit_bytes", "The smallest budget of all nodes.", budget.limitBytes());
        families.counter(
                "state_budget_refusals",
                "Calls on this node that were refused because the budget was full.",
                budget.refusals());
        families.gauge(
                "state_log_tail_bytes",
                "Size of the recent commands that this node keeps for replicas that catch up.",
                budget.logTailBytes());
        families.gauge(
                "state_used_bytes",
                "Size of a state, as counted against its own limit.",
                byGroup(states, state -> state.footprint().bytes()));
        families.gauge(
                "state_heap_bytes",
                "Memory of a state, as counted against the budget.",
                byGroup(states, state -> state.footprint().heapBytes()));
        final List<StateUse> limited = states.stream()
                .filter(state -> state.footprint().limitBytes() > 0)
                .toList();
        families.gauge(
                "state_limit_bytes",
                "Size limit of a map, queue, topic or lock table.",
                byGroup(limited, state -> state.footprint().limitBytes()));
        families.gauge(
                "state_entries",
                "Entries of a map, jobs of a queue, events of a topic, or locks in use in a lock table.",
                byGroup(limited, state -> state.footprint().entries()));
        families.counter(
                "state_refusals",
                "Calls on this node that were refused because the state or the budget was full.",
                byGroup(limited, StateUse::refusals));
    }

    static void addCountsTo(final MetricFamilies families, final Map<String, Map<String, Long>> counts) {
        for (final StateType type : StateTypes.ALL) {
            final Map<String, Map<String, Long>> ofType = new HashMap<>(counts);
            ofType.keySet().removeIf(group -> !group.startsWith(type.kind().prefix()));
            for (final StateType.Metric metric : type.metrics()) {
                if (metric.isCounter()) {
                    families.counter(metric.name(), metric.help(), select(ofType, metric.counts()));
                } else {
                    families.gauge(metric.name(), metric.help(), select(ofType, metric.counts()));
                }
            }
        }
    }

    /** Several counts in one metric are told apart by the label {@code state}. */
    private static Map<Labels, Double> select(final Map<String, Map<String, Long>> counts, final String... names) {
        final Map<Labels, Double> series = new HashMap<>();
        counts.forEach((group, ofGroup) -> {
            final Labels labels = Labels.of("group", group);
            Stream.of(names)
                    .filter(ofGroup::containsKey)
                    .forEach(name -> series.put(
                            names.length > 1 ? labels.add("state", name) : labels, (double) ofGroup.get(name)));
        });
        return series;
    }

    private static Map<Labels, Double> byGroup(final List<StateUse> states, final ToLongFunction<StateUse> figure) {
        return states.stream().collect(Collectors.toMap(state -> Labels.of("group", state.group()), state ->
                (double) figure.applyAsLong(state)));
    }
}
