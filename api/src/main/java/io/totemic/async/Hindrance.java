/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;

/** Why the consumers or subscribers of a handle get no further. */
@InternalApi
public record Hindrance(String reason, Kind kind) {

    public enum Kind {
        /** The cluster refuses them for now. */
        REFUSED,
        /** The state was destroyed or closed, so that only a new handle helps. */
        GONE,
        /** A listener gets an event again and again, because it fails at it. */
        FAILING
    }

    public boolean isGone() {
        return kind == Kind.GONE;
    }
}
