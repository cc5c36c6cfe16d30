/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientRingsTest {
    /** No process has such an id. */
    private static final String OF_DEAD_NODE = "qb-99999999-1-1-";

    @TempDir
    private Path shared;

    @Test
    void shouldSweepLeftoversWithoutFollowingLinksOrFailingAtOtherEntries(@TempDir final Path elsewhere)
            throws IOException {
        final Path kept = Files.createFile(elsewhere.resolve("kept"));
        Files.createSymbolicLink(shared.resolve(OF_DEAD_NODE + 1), elsewhere);
        final Path file = Files.createFile(shared.resolve(OF_DEAD_NODE + 2));
        Files.createDirectory(shared.resolve("qb-" + "9".repeat(30) + "-1-1-1"));
        final Path leftover = Files.createDirectory(shared.resolve(OF_DEAD_NODE + 3));
        Files.createSymbolicLink(leftover.resolve("link"), elsewhere);

        ClientRings.sweep(shared);

        assertThat(kept).exists();
        assertThat(file).exists();
        assertThat(leftover).doesNotExist();
    }

    @Test
    void shouldLeaveWhatBelongsToAnotherUser() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"));
        final Path theirs = Files.createDirectory(shared.resolve(OF_DEAD_NODE + 1));
        final Path kept = Files.createFile(theirs.resolve("kept"));
        Files.setAttribute(theirs, "unix:uid", 65534);

        ClientRings.sweep(shared);

        assertThat(kept).exists();
    }
}
