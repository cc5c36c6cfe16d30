/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import io.totemic.config.ConfigException;
import io.totemic.management.ManagementBindException;
import io.totemic.totem.link.BufferSpaceException;
import io.totemic.totem.link.PortTakenException;
import io.totemic.totem.link.RevertedException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** The node could not be started, or has failed. Contains the lines for the operator and the exit status. */
public final class StartFailure extends Exception {

    private static final long serialVersionUID = 1L;

    private final int exitStatus;

    /**
     * A failure whose text is printed unchanged.
     *
     * @param exitStatus one of {@link ExitStatus}
     * @param lines one or more lines, without a line feed at the end
     */
    public StartFailure(final int exitStatus, final String lines) {
        super(Objects.requireNonNull(lines, "lines"));
        this.exitStatus = exitStatus;
    }

    private StartFailure(final int exitStatus, final String lines, final Throwable cause) {
        super(lines, cause);
        this.exitStatus = exitStatus;
    }

    /**
     * Converts the exception of a failed start to a message for the operator. Wrapping exceptions of futures are
     * removed.
     */
    public static StartFailure of(final Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof ExecutionException || cause instanceof CompletionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof StartFailure known) {
            return known;
        }
        if (cause instanceof ConfigException) {
            return new StartFailure(ExitStatus.CONFIGURATION, cause.getMessage(), cause);
        }
        if (cause instanceof RevertedException reverted) {
            // No supervisor restarts a node after the second status.
            return new StartFailure(
                    reverted.isNoted() ? ExitStatus.FATAL : ExitStatus.STATE_DIRECTORY, sentence(cause), cause);
        }
        if (cause instanceof BufferSpaceException) {
            return new StartFailure(ExitStatus.FATAL, sentence(cause), cause);
        }
        if (cause instanceof UncheckedIOException) {
            return new StartFailure(ExitStatus.STATE_DIRECTORY, sentence(cause), cause);
        }
        if (cause instanceof PortTakenException || cause instanceof ManagementBindException) {
            return new StartFailure(ExitStatus.FATAL, sentence(cause), cause);
        }
        return new StartFailure(ExitStatus.FATAL, "the node cannot start: " + sentence(cause), cause);
    }

    /** One of {@link ExitStatus}. */
    public int exitStatus() {
        return exitStatus;
    }

    private static String sentence(final Throwable cause) {
        final String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.toString() : message.replace('\n', ' ');
    }
}
