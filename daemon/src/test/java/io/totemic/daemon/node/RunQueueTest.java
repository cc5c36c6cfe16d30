/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RunQueueTest {

    @TempDir
    private Path process;

    private void waited(final long ns) throws IOException {
        Files.writeString(
                Files.createDirectories(process.resolve("task/7")).resolve("schedstat"), "99999 " + ns + " 3\n");
    }

    @Test
    void shouldCallAThreadStarvedOnlyWhileItWaitsForMostOfTheTime() throws IOException {
        final RunQueue thread = new RunQueue(process, 7);

        waited(5_000);
        assertThat(thread.isStarved(1_000)).as("the first look").isFalse();
        waited(5_500);
        assertThat(thread.isStarved(2_000)).isFalse();
        waited(6_001);
        assertThat(thread.isStarved(3_000)).isTrue();
        assertThat(thread.isStarved(4_000)).isFalse();
    }

    @Test
    void shouldKnowNothingOnOtherSystems() {
        final RunQueue thread = new RunQueue(process, 7);

        assertThat(thread.isStarved(1_000)).isFalse();
        assertThat(thread.isStarved(2_000)).isFalse();
        assertThat(thread.leadsSession()).isFalse();
    }

    @Test
    void shouldTellAServiceFromAProgramOfAShell() throws IOException {
        final RunQueue thread = new RunQueue(process, 7);

        Files.writeString(process.resolve("stat"), "41 (a) b 4) S 1 41 41 0 -1\n");
        assertThat(thread.leadsSession()).isTrue();
        Files.writeString(process.resolve("stat"), "41 (java) S 4 41 4 0 -1\n");
        assertThat(thread.leadsSession()).isFalse();
    }
}
