/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.async.LockScope;
import java.util.HashMap;
import java.util.Map;

/** The locks under which the unanswered commands of a replica were taken. Most commands share their scope. */
final class OpenScopes {
    private final Map<Long, LockScope> ofRequest = new HashMap<>();
    private final Map<LockScope, Integer> requestCounts = new HashMap<>();

    void add(final long request, final LockScope scope) {
        if (!scope.holdings().isEmpty()) {
            ofRequest.put(request, scope);
            requestCounts.merge(scope, 1, Integer::sum);
        }
    }

    void remove(final long request) {
        final LockScope scope = ofRequest.isEmpty() ? null : ofRequest.remove(request);
        if (scope != null) {
            requestCounts.computeIfPresent(scope, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Whether all these commands may still be sent. */
    boolean areSafe() {
        return requestCounts.isEmpty() || requestCounts.keySet().stream().allMatch(LockScope::isSafe);
    }
}
