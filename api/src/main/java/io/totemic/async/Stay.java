/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.Optional;

/**
 * Why the writes of a thread belong to a term: it has taken the lock, runs the handler or the leader's work, or was
 * told that it leads. The callbacks of the futures that it has called have its stays too. Safe from any thread.
 */
@InternalApi
public interface Stay extends LockScope.Holding {

    /** A thread has one stay under each key. */
    default Object key() {
        return this;
    }

    /** Whether the writes of this node or client depend on the term. */
    boolean guards(OpenTerms terms);

    /** False once new writes have nothing to do with the term. That is final. */
    boolean binds();

    /** Why a write is refused now, and what to do about it. Called for each write, which then fails with that text. */
    Optional<String> refusal();

    /** Whether the release of this lock answers for the writes. */
    default boolean isIn(final OpenTerm term) {
        return false;
    }

    /** Whether the thread has taken a lock, and so may have read what it writes. */
    default boolean isOfLock() {
        return false;
    }
}
