/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.async.LockScope;

/** Checks the locks of calls that wait together. Most of them have the same scope, which may have many locks. */
final class ScopeCheck {
    private LockScope last = LockScope.NONE;
    private LockScope.Standing standing = LockScope.Standing.SAFE;

    @SuppressWarnings("ReferenceEquality") // an equal scope is only checked once more
    LockScope.Standing standingOf(final LockScope scope) {
        if (scope != last) {
            last = scope;
            standing = scope.standing();
        }
        return standing;
    }
}
