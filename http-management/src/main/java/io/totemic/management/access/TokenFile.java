/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import io.totemic.config.SmallFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads a bearer token. Source: RFC 6750, section 2.1. */
final class TokenFile {

    static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/=-]{16,1024}");
    static final String RULE = "a token must be 16 to 1024 letters, digits and . _ ~ + / = -";

    private TokenFile() {}

    /** The token, without white space around it; throws {@link UnusableFileException}. */
    static String read(final Path file) {
        return checked(file, textOf(file).strip());
    }

    private static String checked(final Path file, final String token) {
        if (!TOKEN.matcher(token).matches()) {
            throw new UnusableFileException(file, RULE);
        }
        return token;
    }

    /** The content of a file with secrets; throws {@link UnusableFileException}. */
    static String textOf(final Path file) {
        try {
            // The group may read it, because that is how Kubernetes gives secrets to users other than root.
            final Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
            if (mode.contains(PosixFilePermission.OTHERS_READ) || mode.contains(PosixFilePermission.OTHERS_WRITE)) {
                throw new UnusableFileException(
                        file,
                        "its mode is " + PosixFilePermissions.toString(mode) + ", must give other users no access");
            }
            return new String(SmallFile.read(file), StandardCharsets.UTF_8).replace("\uFEFF", "");
        } catch (final IOException unreadable) {
            throw new UnusableFileException(file, unreadable);
        }
    }
}
