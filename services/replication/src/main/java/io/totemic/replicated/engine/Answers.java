/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import org.pcollections.TreePMap;

/**
 * The answers to one client that it may not have received, by the numbers of its commands. Immutable.
 *
 * <p>Every replica adds one for each command, and most are dropped a moment later. So those that come in ascending
 * order are only chained. A full chain is cut back, and sorted into the tree only if most of it is still needed.
 */
final class Answers<R> {

    private static final int CHAINED_MAX = 256;

    private record Link<R>(long number, R answer, Link<R> earlier, int length) {}

    private final TreePMap<Long, R> sorted;
    private final Link<R> latest;

    /** Answers with smaller numbers count as dropped. */
    private final long lowest;

    private final long highest;

    private Answers(final TreePMap<Long, R> sorted, final Link<R> latest, final long lowest, final long highest) {
        this.sorted = sorted;
        this.latest = latest;
        this.lowest = lowest;
        this.highest = highest;
    }

    static <R> Answers<R> of(final TreePMap<Long, R> all) {
        return new Answers<>(all, null, Long.MIN_VALUE, all.isEmpty() ? Long.MIN_VALUE : all.lastKey());
    }

    /** Null if there is none. */
    R get(final long number) {
        if (number > highest || number < lowest) {
            return null;
        }
        for (Link<R> link = latest; link != null && link.number >= number; link = link.earlier) {
            if (link.number == number) {
                return link.answer;
            }
        }
        return sorted.get(number);
    }

    /** A copy without the answers below {@code heardBelow}, and then with this one. */
    Answers<R> with(final long number, final long heardBelow, final R answer) {
        if (heardBelow > highest) {
            return new Answers<>(TreePMap.empty(), new Link<>(number, answer, null, 1), number, number);
        }
        if (number <= highest) {
            return of(toMap().tailMap(heardBelow).plus(number, answer));
        }
        final long needed = Math.max(lowest, heardBelow);
        if (lengthOf(latest) < CHAINED_MAX) {
            return new Answers<>(sorted, append(latest, number, answer), needed, number);
        }
        final Link<R> kept = copyFrom(needed, latest);
        return lengthOf(kept) <= CHAINED_MAX / 2
                ? new Answers<>(sorted.tailMap(needed), append(kept, number, answer), needed, number)
                : of(toMap().tailMap(heardBelow).plus(number, answer));
    }

    private static int lengthOf(final Link<?> chain) {
        return chain == null ? 0 : chain.length;
    }

    private static <R> Link<R> append(final Link<R> chain, final long number, final R answer) {
        return new Link<>(number, answer, chain, lengthOf(chain) + 1);
    }

    /** The chain without the answers below this number; null if none is left. */
    private static <R> Link<R> copyFrom(final long least, final Link<R> chain) {
        return chain == null || chain.number < least
                ? null
                : append(copyFrom(least, chain.earlier), chain.number, chain.answer);
    }

    TreePMap<Long, R> toMap() {
        TreePMap<Long, R> all = sorted.tailMap(lowest);
        for (Link<R> link = latest; link != null && link.number >= lowest; link = link.earlier) {
            all = all.plus(link.number, link.answer);
        }
        return all;
    }

    @Override
    public boolean equals(final Object other) {
        return other instanceof Answers<?> answers && toMap().equals(answers.toMap());
    }

    @Override
    public int hashCode() {
        return toMap().hashCode();
    }
}
