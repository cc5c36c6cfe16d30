/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFilesTest {

    @TempDir
    Path root;

    @Test
    void shouldSyncEachNewFolderIntoItsParent() throws IOException {
        final List<Path> synced = new ArrayList<>();
        final PrivateFiles.Sync sync = parent -> {
            assertThat(parent).isNotEmptyDirectory();
            synced.add(parent);
        };

        PrivateFiles.createDurably(root.resolve("a/b/c"), sync);
        PrivateFiles.createDurably(root.resolve("a/b/c"), sync);

        assertThat(synced).containsExactly(root, root.resolve("a"), root.resolve("a/b"));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldCloseOnlyTheLastFolderToOthers() throws IOException {
        PrivateFiles.createDirectories(root.resolve("a/b"));

        assertThat(Files.getPosixFilePermissions(root.resolve("a/b")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(root.resolve("a")))
                .isEqualTo(Files.getPosixFilePermissions(Files.createDirectory(root.resolve("usual"))));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldSayThatAFileSystemCannotSyncAFolder() {
        assertThatThrownBy(() -> PrivateFiles.syncDirectory(Path.of("/proc/self")))
                .isInstanceOf(FolderSyncException.class)
                .hasMessageStartingWith("the file system of /proc/self cannot sync a folder (Invalid argument)");
    }
}
