/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.setup;

import io.totemic.config.ConfigException;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.management.access.UnusableFileException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.security.GeneralSecurityException;
import picocli.CommandLine;

/** Turns what goes wrong with the folders into a sentence and an exit status. */
final class Failures {

    /** The work of a command. */
    interface Work {
        void run(PrintWriter out) throws IOException, GeneralSecurityException;
    }

    private Failures() {}

    static int reported(final CommandLine command, final Work work) {
        final String reason;
        try {
            work.run(command.getOut());
            command.getOut().flush();
            return ExitStatus.OK;
        } catch (final IOException
                | GeneralSecurityException
                | IllegalArgumentException
                | ConfigException
                | UnusableFileException failure) {
            reason = reasonOf(failure);
        }
        command.getErr().println("totemic " + command.getCommandName() + ": " + reason);
        command.getErr().flush();
        return ExitStatus.FAILED;
    }

    private static String reasonOf(final Exception failure) {
        if (failure instanceof NoSuchFileException) {
            return failure.getMessage() + ": there is no such file or folder";
        }
        return failure instanceof AccessDeniedException
                ? failure.getMessage() + ": this user has no access"
                : failure.getMessage();
    }
}
