/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.files;

import io.totemic.annotation.InternalApi;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;

/** Says why a file cannot be used. For the most common cause, the message of the JDK is only the path. */
@InternalApi
public final class FileFailures {
    private FileFailures() {}

    /** The cause, for a sentence that names the file itself. */
    public static String reasonOf(final Exception failure) {
        return switch (failure) {
            case AccessDeniedException _ -> "permission denied for user " + System.getProperty("user.name");
            case FileSystemException refusal ->
                refusal.getReason() == null ? refusal.getClass().getSimpleName() : refusal.getReason();
            default -> failure.getMessage();
        };
    }
}
