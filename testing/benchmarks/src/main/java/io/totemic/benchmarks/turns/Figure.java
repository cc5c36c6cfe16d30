/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.turns;

import java.util.function.ToDoubleFunction;

/** A number in the result of a turn, and the direction in which it is better. */
public record Figure<R>(ToDoubleFunction<R> value, boolean isMoreBetter) {

    /** More is better. */
    public static <R> Figure<R> rate(final ToDoubleFunction<R> value) {
        return new Figure<>(value, true);
    }

    /** Less is better. */
    public static <R> Figure<R> cost(final ToDoubleFunction<R> value) {
        return new Figure<>(value, false);
    }

    /** Above 1 if ours is the better result. Two zeros are a tie. */
    public double ratio(final R ours, final R theirs) {
        final double above = value.applyAsDouble(isMoreBetter ? ours : theirs);
        final double below = value.applyAsDouble(isMoreBetter ? theirs : ours);
        return above == below ? 1 : above / below;
    }
}
