/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.async.LockScope.Standing;
import io.totemic.async.OpenTerm;
import io.totemic.async.OpenTerms;
import io.totemic.async.Stay;
import java.time.Duration;
import java.util.Optional;

/**
 * A thread was told that a lock is held, and is taken to rely on that until it asks again. It may belong to a pool and
 * never ask again, so the refusals after the end of the term have a limit. Safe from any thread.
 */
final class Assurance implements Stay {

    /** After a loss, this counts from the first refusal. After an orderly end, it counts from the question. */
    private static final Duration REFUSED_FOR = Duration.ofSeconds(30);

    private final Object subject;
    private final String title;
    private final LockGrant lock;
    private final OpenTerm term;
    private final boolean outlastsRelease;
    private final long givenNs;
    private volatile Long firstRefusalNs;

    private Assurance(final Object subject, final String title, final LockGrant lock, final boolean outlastsRelease) {
        this.subject = subject;
        this.title = title;
        this.lock = lock;
        this.outlastsRelease = outlastsRelease;
        term = lock.term();
        givenNs = term.nowNs();
    }

    /** Totemic releases the lock of an office, so its application may not know of that. */
    static Assurance ofOffice(final Object subject, final String title, final LockGrant lock) {
        return new Assurance(subject, title, lock, true);
    }

    /** An application that releases a lock itself knows that it has ended. */
    static Assurance ofLock(final LockGrant lock) {
        return new Assurance(lock, "lock " + lock.key(), lock, false);
    }

    @Override
    public Object key() {
        return subject;
    }

    @Override
    public boolean guards(final OpenTerms terms) {
        return term.isOf(terms);
    }

    @Override
    public boolean binds() {
        if (lock.isReleased() && !outlastsRelease) {
            return false;
        }
        if (term.isDisputed()) {
            final Long sinceNs = firstRefusalNs;
            return sinceNs == null || term.nowNs() - sinceNs < REFUSED_FOR.toNanos();
        }
        return !lock.isReleased() || term.nowNs() - givenNs < REFUSED_FOR.toNanos();
    }

    @Override
    public Optional<String> refusal() {
        if (!lock.isReleased() && !term.isDisputed()) {
            return Optional.empty();
        }
        firstRefusalNs = firstRefusalNs == null ? Long.valueOf(term.nowNs()) : firstRefusalNs;
        return Optional.of("this thread was told that it holds " + title
                + ", but that term is over: ask again, and begin the step anew");
    }

    @Override
    public boolean isIn(final OpenTerm other) {
        return other.equals(term);
    }

    @Override
    public Standing standing() {
        return term.standing();
    }
}
