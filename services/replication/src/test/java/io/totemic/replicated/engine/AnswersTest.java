/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

final class AnswersTest {

    /** Replicas of all builds must remember exactly the same. */
    @Test
    void shouldBehaveLikeASortedMap() {
        final SplittableRandom random = new SplittableRandom(1);
        for (final int inFlight : List.of(1, 3, 64, 600)) {
            for (final int outOfOrder : List.of(3, 400)) {
                final TreeMap<Long, Long> expected = new TreeMap<>();
                Answers<Long> answers = Answers.of(TreePMap.empty());
                for (long step = 0; step < 1_500; step++) {
                    final long number = step - (random.nextInt(outOfOrder) == 0 ? random.nextInt(2 * inFlight) : 0);
                    final long heardBelow = step - inFlight + random.nextInt(3);
                    expected.headMap(heardBelow).clear();
                    expected.put(number, step);

                    answers = answers.with(number, heardBelow, step);

                    final long asked = step + 1 - random.nextInt(2 * inFlight + 2);
                    assertThat(answers.get(asked)).isEqualTo(expected.get(asked));
                    if (step % 20 == 0) {
                        assertThat(answers.toMap()).isEqualTo(expected);
                    }
                }
            }
        }
    }
}
