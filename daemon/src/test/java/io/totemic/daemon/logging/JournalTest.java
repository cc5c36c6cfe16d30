/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class JournalTest {

    @Test
    void shouldKnowTheJournalByDeviceAndInode(@TempDir final Path folder) throws IOException {
        final Path journal = Files.createFile(folder.resolve("journal"));
        final Path redirected = Files.createFile(folder.resolve("redirected"));
        final String stream = Files.getAttribute(journal, "unix:dev") + ":" + Files.getAttribute(journal, "unix:ino");

        assertThat(Journal.isSame(stream, journal)).isTrue();
        assertThat(Journal.isSame(stream, redirected)).isFalse();
        assertThat(Journal.isSame(stream, folder.resolve("none"))).isFalse();
    }

    @Test
    void shouldNotTakeStandardErrorForTheJournalWithoutAName() {
        assertThat(Journal.isStandardError(null)).isFalse();
    }
}
