/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import org.junit.jupiter.api.Test;

final class FileFailuresTest {
    @Test
    void shouldNameTheCauseInsteadOfThePath() {
        assertThat(FileFailures.reasonOf(new AccessDeniedException("/state/ringid_1")))
                .isEqualTo("permission denied for user " + System.getProperty("user.name"));
        assertThat(FileFailures.reasonOf(new FileSystemException("/state", null, "Read-only file system")))
                .isEqualTo("Read-only file system");
        assertThat(FileFailures.reasonOf(new IOException("Is a directory"))).isEqualTo("Is a directory");
    }
}
