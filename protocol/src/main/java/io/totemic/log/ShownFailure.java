/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.log;

import io.totemic.protocol.Shown;
import java.util.Optional;
import java.util.stream.Stream;

/** Stands in a log for an exception whose message, or that of a cause, has characters that cannot be printed. */
final class ShownFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Causes can form a circle. */
    private static final int DEPTH_MAX = 8;

    private ShownFailure(final Throwable failure, final int depth) {
        super(Shown.text(describe(failure).orElse(failure.getClass().getName())), of(failure.getCause(), depth + 1));
        setStackTrace(failure.getStackTrace());
        if (depth < DEPTH_MAX) {
            Stream.of(failure.getSuppressed()).forEach(each -> addSuppressed(of(each, depth + 1)));
        }
    }

    /** The failure itself if it can be printed; null for null. */
    static Throwable of(final Throwable failure) {
        return of(failure, 0);
    }

    private static Throwable of(final Throwable failure, final int depth) {
        if (depth > DEPTH_MAX) {
            return null;
        }
        return isText(failure, depth) ? failure : new ShownFailure(failure, depth);
    }

    private static boolean isText(final Throwable failure, final int depth) {
        return failure == null
                || depth > DEPTH_MAX
                || (describe(failure).filter(Shown::isText).isPresent()
                        && isText(failure.getCause(), depth + 1)
                        && Stream.of(failure.getSuppressed()).allMatch(each -> isText(each, depth + 1)));
    }

    /** The message of an exception is code of the application, and may throw. */
    private static Optional<String> describe(final Throwable failure) {
        try {
            return Optional.ofNullable(failure.toString());
        } catch (final RuntimeException e) {
            return Optional.empty();
        }
    }
}
