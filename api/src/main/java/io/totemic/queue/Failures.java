/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Examines what a handler or a listener has thrown. The methods of an exception are code of the application too. */
@InternalApi
public final class Failures {

    /** Causes can form a cycle. */
    private static final int CAUSES_MAX = 16;

    private Failures() {}

    /** The outermost exception of one of these types. Proxies and futures wrap what a handler throws. */
    public static Optional<Throwable> find(final Throwable failure, final Class<?>... types) {
        try {
            Throwable each = failure;
            for (int depth = 0; each != null && depth < CAUSES_MAX; depth++, each = each.getCause()) {
                final Throwable candidate = each;
                if (List.of(types).stream().anyMatch(type -> type.isInstance(candidate))) {
                    return Optional.of(each);
                }
            }
            return Optional.empty();
        } catch (final RuntimeException ofGetCause) {
            return Optional.empty();
        }
    }

    public static String describe(final Throwable failure) {
        try {
            return Objects.requireNonNull(failure.toString());
        } catch (final RuntimeException | StackOverflowError e) {
            return failure.getClass().getName();
        }
    }
}
