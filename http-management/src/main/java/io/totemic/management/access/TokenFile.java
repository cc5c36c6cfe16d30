/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.client.credentials.SavedText;
import io.totemic.client.credentials.TokenLine;
import io.totemic.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/** Reads the files with the tokens that a node admits. */
final class TokenFile {

    private TokenFile() {}

    /** The tokens of operators, of which there are two during a replacement; throws {@link UnusableFileException}. */
    static List<String> read(final Path file) {
        final List<TokenLine> lines = TokenLine.allIn(textOf(file));
        if (lines.isEmpty()) {
            throw new UnusableFileException(file, "it has no token");
        }
        try {
            return lines.stream().map(TokenFile::withoutLimits).toList();
        } catch (final IllegalArgumentException mistake) {
            throw new UnusableFileException(file, mistake.getMessage());
        }
    }

    private static String withoutLimits(final TokenLine line) {
        final String token = line.checkedToken();
        if (!line.limits().isEmpty()) {
            throw new IllegalArgumentException("a token for operators has no blanks and no limits, see " + line);
        }
        return token;
    }

    /** The content of a file with secrets; throws {@link UnusableFileException}. */
    static String textOf(final Path file) {
        try {
            // The group may read it, because that is how Kubernetes gives secrets to users other than root.
            final Set<PosixFilePermission> mode =
                    PrivateFiles.hasModes(file) ? Files.getPosixFilePermissions(file) : Set.of();
            if (mode.contains(PosixFilePermission.OTHERS_READ) || mode.contains(PosixFilePermission.OTHERS_WRITE)) {
                throw new UnusableFileException(
                        file,
                        "its mode is " + PosixFilePermissions.toString(mode) + ", must give other users no access");
            }
            return SavedText.decode(SavedText.read(file));
        } catch (final IOException unreadable) {
            throw new UnusableFileException(file, unreadable);
        }
    }
}
