/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import java.util.Optional;
import java.util.function.ToLongFunction;
import org.pcollections.TreePMap;

/**
 * The answers to the writes of one guest that its client may still repeat, on any node. Immutable.
 *
 * @param last the greatest number that was executed
 * @param floor answers with smaller numbers are forgotten
 * @param bytes about the memory of the answers
 */
record Ledger<R>(long last, long floor, Answers<R> answers, int count, long bytes) {

    /** Four batches. A client that says what it has heard never needs more than one. */
    static final int ANSWERS_MAX = 1_024;

    private static final int ANSWER_BYTES = 96;

    /** {@code sizes} gives the memory of the content of an answer. */
    static <R> Ledger<R> of(
            final long last, final long floor, final TreePMap<Long, R> answers, final ToLongFunction<R> sizes) {
        final long bytes = answers.values().stream()
                .mapToLong(answer -> ANSWER_BYTES + sizes.applyAsLong(answer))
                .sum();
        return new Ledger<>(last, floor, Answers.of(answers), answers.size(), bytes);
    }

    static <R> Ledger<R> empty() {
        return new Ledger<>(0, 0, Answers.of(TreePMap.empty()), 0, 0);
    }

    Ledger<R> from(final long newFloor, final ToLongFunction<R> sizes) {
        if (newFloor <= floor) {
            return this;
        }
        return newFloor > last
                ? new Ledger<>(last, newFloor, Answers.of(TreePMap.empty()), 0, 0)
                : of(last, newFloor, answers.toMap().tailMap(newFloor), sizes);
    }

    /** Why a write without a remembered answer must not be executed. */
    Optional<GuestCommand.Refusal> refusalOf(final GuestCommand.Send write) {
        if (write.number() <= last || write.number() < floor || count >= ANSWERS_MAX) {
            return Optional.of(GuestCommand.Refusal.TOO_LATE);
        }
        return write.after() > last ? Optional.of(GuestCommand.Refusal.TOO_EARLY) : Optional.empty();
    }

    Ledger<R> with(final long number, final R answer, final ToLongFunction<R> sizes) {
        return new Ledger<>(
                number,
                floor,
                answers.with(number, floor, answer),
                count + 1,
                bytes + ANSWER_BYTES + sizes.applyAsLong(answer));
    }
}
