/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeProcessTest {

    private static final long LIMIT_S = 30;

    @TempDir
    Path directory;

    /** Regression: a singleton that had stopped with its node seemed to run on. */
    @Test
    void shouldReadWhatAProcessReportsAfterSigterm() throws InterruptedException {
        final String script =
                "trap 'sleep 0.2; echo @bench GONE now' TERM; echo @bench HERE now; while :; do sleep 0.05; done";
        final NodeProcess process = new NodeProcess(1, List.of("sh", "-c", script), directory);
        try {
            process.await("HERE", 0, LIMIT_S);

            process.terminate();

            assertThat(process.await("GONE", 0, LIMIT_S).text(0)).isEqualTo("now");
        } finally {
            process.kill();
        }
    }
}
