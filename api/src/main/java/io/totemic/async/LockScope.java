/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.List;
import java.util.stream.Stream;

/**
 * The terms in which a write was called. The write must not be sent once one of their locks may have passed on,
 * because it would overwrite the writes of later holders. Safe from any thread.
 */
@InternalApi
public record LockScope(List<Holding> holdings) {
    /** Of a write that was taken under no lock. */
    public static final LockScope NONE = new LockScope(List.of());

    /** Why a write is given up. */
    public static final String LOST = "a lock, an office or a job that was held at the call has been lost since";

    /** What the locks of a scope mean for its writes. The best case comes first. */
    public enum Standing {
        /** The locks are held, or were released in an orderly way. */
        SAFE,

        /** A lock is not held now, but may be confirmed again. Writes wait. */
        IN_DOUBT,
        /** A lock may have passed on. Writes are not sent any more. */
        LOST;

        /** The worse of the two. */
        Standing or(final Standing other) {
            return compareTo(other) >= 0 ? this : other;
        }
    }

    /** Locks that are confirmed and lost together. */
    public interface Holding {
        /** Must not depend on an actor or a thread that may be blocked. */
        Standing standing();
    }

    /** Of one write that stands for writes with these scopes. */
    public static LockScope ofAll(final Stream<LockScope> scopes) {
        return new LockScope(
                scopes.flatMap(scope -> scope.holdings.stream()).distinct().toList());
    }

    /** Whether a write of this scope may be sent now. */
    public boolean isSafe() {
        return standing() == Standing.SAFE;
    }

    /** The worst standing among the locks. */
    public Standing standing() {
        return worstOf(holdings);
    }

    static Standing worstOf(final List<? extends Holding> holdings) {
        Standing worst = Standing.SAFE;
        for (final Holding holding : holdings) {
            worst = worst.or(holding.standing());
        }
        return worst;
    }
}
