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
    /** Whether this candidate certainly leads at this moment. */
    boolean isLeader();

    /** The fencing token, if this candidate certainly leads at this moment. Sends nothing. */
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
