/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.histories;

import static io.totemic.simulation.histories.SharedMapAct.MODEL;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checker leaves out most orders. On short random histories, it must agree with a search that tries them all. */
final class LinearizabilityPruningTest {

    private static final int HISTORIES = 3_000;
    private static final int OPERATIONS = 8;

    @Test
    @Tag("full")
    @Tag("virtual")
    void shouldAgreeWithASearchThatTriesAllOrders() {
        int correct = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            final List<Operation<SharedMapAct, Object>> history = draw(new SplittableRandom(seed));
            final boolean isCorrect = hasOrder(MODEL.initialState(), history);

            assertThat(new LinearizabilityChecker<>(MODEL).mistakeOf(history) == null)
                    .as("seed %d", seed)
                    .isEqualTo(isCorrect);
            correct += isCorrect ? 1 : 0;
        }

        assertThat(correct).isBetween(HISTORIES / 10, HISTORIES - HISTORIES / 10);
    }

    /** A map that often loses a write. Values repeat, so that an answer can have several explanations. */
    private static List<Operation<SharedMapAct, Object>> draw(final SplittableRandom random) {
        final SharedMapAct.Kind[] kinds = SharedMapAct.Kind.values();
        final List<Operation<SharedMapAct, Object>> history = new ArrayList<>();
        List<Long> state = MODEL.initialState();
        for (long at = 0; at < OPERATIONS; at++) {
            final int key = random.nextInt(2);
            final SharedMapAct act = new SharedMapAct(
                    kinds[random.nextInt(kinds.length)], key, 1 - key, state.get(key), 1 + random.nextInt(3));
            final long called = at - random.nextInt(3);
            history.add(
                    random.nextInt(3) == 0
                            ? Operation.unanswered("client", called, act)
                            : new Operation<>("client", called, at + random.nextInt(2), act, MODEL.output(state, act)));
            state = random.nextInt(3) == 0 ? state : MODEL.next(state, act);
        }
        return history;
    }

    private static boolean hasOrder(final List<Long> state, final List<Operation<SharedMapAct, Object>> rest) {
        final long firstAnswer =
                rest.stream().mapToLong(Operation::answeredNs).min().orElse(Operation.NEVER);
        if (firstAnswer == Operation.NEVER) {
            return true;
        }
        for (final Operation<SharedMapAct, Object> next : rest) {
            if (next.calledNs() <= firstAnswer
                    && (!next.isAnswered() || MODEL.output(state, next.input()).equals(next.output()))) {
                final List<Operation<SharedMapAct, Object>> after = new ArrayList<>(rest);
                after.remove(next);
                if (hasOrder(MODEL.next(state, next.input()), after)) {
                    return true;
                }
            }
        }
        return false;
    }
}
