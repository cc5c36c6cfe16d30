/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.map.Reason;
import java.util.Locale;
import org.apache.pekko.annotation.InternalApi;

/** What became of a call. */
@InternalApi
public enum Outcome {
    DONE,
    /** A condition or a fence has kept a write from being made. */
    UNMET,
    SESSION_ENDED,
    NOT_ALLOWED,
    REFUSED,
    FULL,
    UNAVAILABLE,
    UNKNOWN,
    /** The application has given up a call on its own node. */
    ABANDONED;

    public static Outcome of(final Reason reason) {
        return switch (reason) {
            case UNKNOWN -> UNKNOWN;
            case NOT_QUORATE, NOT_READY, FORGOTTEN -> UNAVAILABLE;
            case FULL -> FULL;
            case REFUSED -> REFUSED;
        };
    }

    /** As metrics and the page call it. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether the cluster has failed the client, rather than given a right answer. */
    public boolean isFailure() {
        return this == FULL || this == UNAVAILABLE || this == UNKNOWN;
    }
}
