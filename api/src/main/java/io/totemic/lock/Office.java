/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.async.LockScope.Standing;
import io.totemic.async.Onlooker;
import io.totemic.async.OpenTerm;
import io.totemic.async.OpenTerms;
import io.totemic.async.Stay;
import io.totemic.async.ThreadStays;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One term of a leader, a role or a singleton. It is over for good as soon as its lock is suspended, or anybody has
 * seen that the lock is not held. Its holder then stops the work and releases the lock, so the next term has a greater
 * token. Until that release, the work can still finish its writes if the lock is certain. Safe from any thread.
 */
@InternalApi
public final class Office implements Term, Stay {

    private final String title;
    private final LockGrant lock;
    private final int grant;
    private final Place token;
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /** Begins a term under the present grant of this lock. The title is such as "election billing". */
    public Office(final String title, final LockGrant lock) {
        this.title = title;
        this.lock = lock;
        grant = lock.grant();
        token = lock.token();
        Onlooker.current().onTerm(title, token, over);
    }

    @Override
    public Place token() {
        return token;
    }

    @Override
    public boolean isHeld() {
        if (!lock.isHeld()) {
            end();
        }
        return !isOver();
    }

    /** Whether the term has ended. Unlike {@link #isHeld}, this does not end it because of a doubt. */
    public boolean isOver() {
        if (grant == 0 || lock.grant() != grant || lock.isLost()) {
            end();
        }
        return over.isDone();
    }

    public void end() {
        over.complete(null);
    }

    /** Completes on any thread. Callbacks must only pass that on. */
    public CompletionStage<Void> whenOver() {
        return over;
    }

    /** Whether work may run: in the term, or after its orderly end for as long as nobody else can begin. */
    public boolean mayFinish() {
        return isHeld() || (refusal().isEmpty() && standing() == Standing.SAFE);
    }

    /** See {@link OpenTerm#share}. */
    public void share() {
        lock.term().share();
    }

    /**
     * Gives the application the token of an office that may be null, and notes that its thread relies on the answer.
     *
     * @param subject what the thread has asked; its next question to that replaces this answer
     */
    public static Optional<Place> tell(final Object subject, final Office office) {
        if (office == null || !office.isHeld()) {
            ThreadStays.leave(subject);
            return Optional.empty();
        }
        // The work of a leader has no need to ask, but may.
        if (!ThreadStays.current().contains(office)) {
            office.share();
            ThreadStays.enter(Assurance.ofOffice(subject, office.title, office.lock));
        }
        return Optional.of(office.token);
    }

    @Override
    public boolean guards(final OpenTerms terms) {
        return lock.term().isOf(terms);
    }

    @Override
    public boolean binds() {
        return true;
    }

    @Override
    public Optional<String> refusal() {
        return lock.isReleased() || lock.term().isDisputed()
                ? Optional.of("the term with token " + token + " in " + title + " is over: let its work end")
                : Optional.empty();
    }

    @Override
    public boolean isIn(final OpenTerm term) {
        return term.equals(lock.term());
    }

    @Override
    public Standing standing() {
        return lock.term().standing();
    }
}
