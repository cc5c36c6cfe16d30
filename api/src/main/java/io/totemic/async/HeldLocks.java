/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.annotation.InternalApi;

/**
 * The locks, offices and roles that a node or a client holds. Nothing tells which thread writes under which lock, so
 * each write counts as made under all of them. Safe from any thread. Source:
 * {@code docs/decisions/0124-locks-guard-writes.md}.
 */
@InternalApi
public final class HeldLocks {
    private volatile LockScope scope = LockScope.NONE;

    /** The scope of a write that is taken now. */
    public LockScope scope() {
        return scope;
    }

    /** Writes from now on are made under these locks. Call this before the application hears of the grant. */
    public synchronized void add(final LockScope.Holding holding) {
        final List<LockScope.Holding> all = new ArrayList<>(scope.holdings());
        all.add(holding);
        scope = new LockScope(all);
    }

    /** Later writes have nothing to do with these locks. */
    public synchronized void remove(final LockScope.Holding holding) {
        final List<LockScope.Holding> rest = new ArrayList<>(scope.holdings());
        if (rest.remove(holding)) {
            scope = rest.isEmpty() ? LockScope.NONE : new LockScope(rest);
        }
    }
}
