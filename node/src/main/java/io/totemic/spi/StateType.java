/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.TotemicNode;
import io.totemic.calls.SchedulerClock;
import io.totemic.clientprotocol.Call;
import io.totemic.replicated.StateKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that the rest of a node knows of one type of replicated state. Keeper, gateway, lists, page and metrics ask this
 * descriptor, and name no type themselves. It has no state, and {@link StateTypes} finds it. The manual has an
 * example.
 */
public interface StateType {

    /**
     * A metric with a series for each state of this type.
     *
     * @param counts which of {@link Content#counts} it shows. The label {@code state} tells several of them apart
     */
    record Metric(String name, boolean isCounter, String help, String... counts) {}

    /** A sentence for operators. If work has stopped or soon will, it also lowers the level of the status. */
    record Warning(String sentence, boolean stopsWork) {}

    /** How the states are named that keepers hold and clients call. */
    StateKind kind();

    /** Further groups of this type, or those of its groups that operators know by another noun. */
    default List<StateKind> otherKinds() {
        return List.of();
    }

    /** Opens a replica that needs no class of the application, for a keeper. */
    OpenState keep(TotemicNode node, String name);

    /** False if the states only say who holds what now. No backup misses them, and they open beyond the budget. */
    default boolean holdsData() {
        return true;
    }

    /** The state that all nodes and clients use. A keeper opens it by itself, and never closes it. */
    default Optional<String> defaultGroup() {
        return Optional.empty();
    }

    /** What operators see of a state whose replica has this content. */
    default Content inspect(final String group, final Content ofReplica, final OpenStates open) {
        return ofReplica;
    }

    /** The names of the lists in that content. Each becomes a route below {@code /cluster/}. */
    default List<String> lists() {
        return List.of();
    }

    /** The counts in that content that call for an operator when they are not 0. */
    default List<String> troubles() {
        return List.of();
    }

    /** What the status of a node says about the state of this name, given the counts of its content. */
    default List<Warning> warnings(final String name, final Map<String, Long> counts) {
        return List.of();
    }

    default List<Metric> metrics() {
        return List.of();
    }

    /** The calls that the Java client does not have. Each becomes a route below {@code /client/}. */
    default List<Class<? extends Call>> calls() {
        return List.of();
    }

    /** Makes what answers the calls of clients in one gateway; empty if clients do not call such states. */
    default Optional<ClientRequests> requests(final SchedulerClock clock) {
        return Optional.empty();
    }
}
