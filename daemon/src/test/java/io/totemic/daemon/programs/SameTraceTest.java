/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.Daemon;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One seed gives one trace in any process. Within one process, a dependence on identity hash codes goes unnoticed. */
@Tag("full")
final class SameTraceTest {
    @TempDir
    private Path directory;

    @Test
    void shouldNotDependOnIdentityHashCodes() throws Exception {
        try (ChildJvm usual = simulate();
                ChildJvm counting = simulate("-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=3")) {
            usual.await("2 of 2 seeds");
            counting.await("2 of 2 seeds");

            assertThat(usual.lines("seed 4242"))
                    .hasSize(2)
                    .containsExactlyInAnyOrderElementsOf(counting.lines("seed 4242"));
        }
    }

    private ChildJvm simulate(final String... flags) throws IOException {
        return ChildJvm.start(
                directory,
                List.of(flags),
                ".",
                Daemon.class.getName(),
                "simulate --nodes 3 --seeds 2 --from 424242 --duration 10s --hashes".split(" ", -1));
    }
}
