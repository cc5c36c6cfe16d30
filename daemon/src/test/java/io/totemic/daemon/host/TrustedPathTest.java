/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrustedPathTest {
    @Test
    void shouldRefuseOnlyWhatAnotherUserHasPutIntoASharedFolder(@TempDir final Path folder) throws IOException {
        assumeTrue(TrustedPath.isRoot());
        final Path theirs = Files.createDirectory(folder.resolve("theirs"));
        Files.setAttribute(theirs, "unix:uid", 65534);
        final Path link = Files.createSymbolicLink(folder.resolve("link"), theirs);
        TrustedPath.check(theirs.resolve("log"));

        Files.setAttribute(folder, "unix:mode", 01777);

        TrustedPath.check(folder.resolve("new/log"));
        for (final Path path : List.of(theirs.resolve("log"), link.resolve("log"), folder)) {
            assertThatThrownBy(() -> TrustedPath.check(path)).hasMessageContaining("theirs belongs to user 65534");
        }
    }

    @Test
    void shouldRefuseTheLinkOfAUserToAFileOfRoot(@TempDir final Path folder) throws IOException {
        assumeTrue(TrustedPath.isRoot());
        final Path link = Files.createSymbolicLink(folder.resolve("log"), Files.createFile(folder.resolve("kept")));
        TrustedPath.check(link);

        Files.setAttribute(link, "unix:uid", 65534, LinkOption.NOFOLLOW_LINKS);

        assertThatThrownBy(() -> TrustedPath.check(link)).hasMessageContaining("is a link of user 65534");
    }
}
