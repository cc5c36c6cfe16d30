/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

/**
 * How an object behaves that one client uses at a time. States must have {@code equals} and {@code hashCode}.
 *
 * @param <S> state
 * @param <I> input of an operation
 * @param <O> output of an operation
 */
public interface SequentialModel<S, I, O> {

    /** The state before the first operation. */
    S initialState();

    /** The state after an operation. */
    S next(S state, I input);

    /** The output of an operation in this state. */
    O output(S state, I input);

    /** Whether an operation with this output has changed nothing, whatever the state was. This only saves time. */
    default boolean isReadOnly(final I input, final O output) {
        return false;
    }
}
