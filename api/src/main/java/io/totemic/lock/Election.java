/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.DoNotImplement;
import io.totemic.replicated.Place;
import java.util.Optional;

/**
 * A candidacy of a node or of a client. At most one candidate of an election leads at any moment, with the guarantees
 * of {@link LeaderElection}. Safe from any thread.
 */
@DoNotImplement
public interface Election extends AutoCloseable {
    /** What a leader does for as long as it leads. */
    @FunctionalInterface
    interface Work {
        /** Returns or throws when its thread is interrupted, or the term is not held any more. */
        void run(Term term) throws Exception;
    }

    /**
     * Runs this work in each term of this candidate, on a thread of its own, and returns at once. At the end of a term
     * the thread is interrupted. The next term of this candidate begins only when the work has returned, and so does
     * that of any other unless this one was cut off. Writes that the work calls after the term has passed on are
     * refused. If the work returns or throws by itself, this candidate resigns, and stands again after a second.
     *
     * @throws IllegalStateException if this election has its work already
     */
    void run(Work work);

    /** Whether this candidate certainly leads at this moment; see {@link #token}. */
    boolean isLeader();

    /**
     * The fencing token, if this candidate certainly leads at this moment. Sends nothing. A thread that gets a token
     * has its writes refused once that term is over, until it asks again. If a leader gets none, its term is over.
     */
    Optional<Place> token();

    /** Lets the next candidate lead, and waits behind all others. Has no effect unless this candidate leads. */
    void resign();

    /**
     * Shows this value, such as an address, to all who ask for the {@link Leader} while this candidate leads, in this
     * term and in later ones. Returns at once; others see the value a moment later.
     *
     * @throws IllegalArgumentException if it has more than {@link Leader#VALUE_LENGTH_MAX} characters
     */
    void publish(String value);

    /** Whether this was closed. */
    boolean isClosed();

    /** Ends the candidacy, and does not wait for the next leader. */
    @Override
    void close();
}
