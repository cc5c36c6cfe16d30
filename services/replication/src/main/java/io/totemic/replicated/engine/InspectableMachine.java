/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.memory.Footprint;
import io.totemic.memory.StateBudget;
import io.totemic.replicated.Place;
import io.totemic.replicated.StateMachine;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.util.List;
import java.util.function.UnaryOperator;

/** A state machine that can show its states to operators, and prepare them for a backup or a new life. */
public interface InspectableMachine<S, C, R> extends StateMachine<S, C, R> {

    /** Called by any thread. */
    Content contentOf(S state);

    /** What a backup holds of this state, all of whose commands are confirmed. */
    default S forBackup(final S state) {
        return state;
    }

    /** The same for any machine. */
    static <S, C, R> S forBackup(final StateMachine<S, C, R> machine, final S state) {
        return machine instanceof InspectableMachine<S, C, R> inspectable ? inspectable.forBackup(state) : state;
    }

    /**
     * A new life begins from this state, whose last commands may never have been confirmed. Returns the state with a
     * new place for whatever callers know by its place.
     *
     * @param places gives the new place for an old one, which is the same if its command was confirmed
     */
    default S renumbered(final S state, final UnaryOperator<Place> places) {
        return state;
    }

    /** The same for a result that is remembered, because its command may be repeated. */
    default R renumberedResult(final R result, final UnaryOperator<Place> places) {
        return result;
    }

    /**
     * This replica has not applied the steps that have led to the state at this place, because it has read the state
     * from a snapshot, or a new life begins there. The result must be equal to the state; only notes may differ.
     */
    default S beginningAt(final S state, final Place place) {
        return state;
    }

    /** The same for any machine. */
    static <S, C, R> S beginningAt(final StateMachine<S, C, R> machine, final S state, final Place place) {
        return machine instanceof InspectableMachine<S, C, R> inspectable
                ? inspectable.beginningAt(state, place)
                : state;
    }

    /** Whether the sessions of clients can be guests of the states. */
    default boolean hasGuests() {
        return false;
    }

    /** Called by any thread. */
    default List<GuestView> guestsOf(final S state) {
        return List.of();
    }

    /** Whether {@link #retain} follows other rules when those that stayed include the mark of the second edition. */
    default boolean hasEditions() {
        return false;
    }

    /** Whether the limit of this state is stored with it, so that all nodes know it. */
    default boolean storesLimit(final S state) {
        return false;
    }

    /** The size of a state. Called after each command. */
    default Footprint footprintOf(final S state) {
        return Footprint.of(estimateBytes(state));
    }

    /** The same for any machine. */
    static <S, C, R> Footprint footprintOf(final StateMachine<S, C, R> machine, final S state) {
        return machine instanceof InspectableMachine<S, C, R> inspectable
                ? inspectable.footprintOf(state)
                : Footprint.of(Math.max(0, Math.min(StateBudget.UNLIMITED, machine.estimateBytes(state))));
    }

    /** The content of a state of any machine. */
    static <S, C, R> Content contentOf(final StateMachine<S, C, R> machine, final S state) {
        return machine instanceof InspectableMachine<S, C, R> inspectable
                ? inspectable.contentOf(state)
                : Content.Lists.NONE;
    }
}
