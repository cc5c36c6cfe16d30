/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

/**
 * An operation that a client called, and its answer.
 *
 * @param client name of the client, for messages
 * @param calledNs when it was called
 * @param answeredNs when it was answered; {@link #NEVER} if it was not, or if the answer was that the outcome is
 *     unknown
 * @param input what was called
 * @param output the answer; null if there is none
 */
public record Operation<I, O>(String client, long calledNs, long answeredNs, I input, O output) {

    /** Stands for the answer to an operation that may have happened at any time after its call, or not at all. */
    public static final long NEVER = Long.MAX_VALUE;

    /** An operation without an answer. */
    public static <I, O> Operation<I, O> unanswered(final String client, final long calledNs, final I input) {
        return new Operation<>(client, calledNs, NEVER, input, null);
    }

    boolean isAnswered() {
        return answeredNs != NEVER;
    }
}
