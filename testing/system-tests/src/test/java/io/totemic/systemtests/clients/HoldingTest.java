/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.systemtests.harness.NodeProcess;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HoldingTest {
    private static List<Holding> violations(final String... lines) {
        return Holding.violations(Holding.of(Stream.of(lines)
                .map(line -> new NodeProcess.Line("HELD", List.of(line.split(" ")), 0))
                .toList()));
    }

    @Test
    void shouldCountTheWholeLeaseUnlessItWasReleased() {
        assertThat(violations("a 2 50 60", "a 1 0 100")).containsExactly(new Holding("a", "2", 50, 60));
        assertThat(violations("a 2 50 60", "a 1 0 100", "a 1 0 20", "b 1 10 55"))
                .isEmpty();
    }

    @Test
    void shouldFindATokenThatHasNotGrown() {
        assertThat(violations("a 1 0 10", "a 1 20 30")).hasSize(1);
    }
}
