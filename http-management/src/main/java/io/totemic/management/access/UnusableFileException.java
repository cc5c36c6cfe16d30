/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.access;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A certificate, key or token cannot be used. The message names the file and the rule, never a secret. */
public final class UnusableFileException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableFileException(final Path file, final String rule) {
        super(file + ": " + rule);
    }

    UnusableFileException(final Path file, final Exception cause) {
        super(file + ": " + reason(cause), cause);
    }

    private static String reason(final Exception cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no such file";
        }
        return cause instanceof AccessDeniedException
                ? "this user may not read it"
                : "cannot be read: " + cause.getMessage();
    }
}
