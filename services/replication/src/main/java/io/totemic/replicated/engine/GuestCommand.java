/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.replicated.Place;
import io.totemic.spi.Visit;

/** What a command does to the {@link Guests} of a state. Stored logs are replayed, so these must keep their meaning. */
sealed interface GuestCommand {

    long key();

    /**
     * Makes the sender the host, unless the guest is revoked, or has a greater epoch, or this one on another node.
     *
     * @param mayCreate whether a session that is no guest yet becomes one
     * @param answeredBelow the answers to writes with smaller numbers are forgotten
     */
    record Attach(Visit.Identity identity, boolean mayCreate, long answeredBelow) implements GuestCommand {
        @Override
        public long key() {
            return identity.key();
        }
    }

    /**
     * Removes the guest, and frees all that it owns.
     *
     * @param since counts only if the guest was last attached or orphaned there; {@link Place#NONE} if its client has
     *     closed the session
     */
    record End(long key, Place since) implements GuestCommand {}

    /** No host gives the guest a lease any more, so it ends after its timeout. */
    record Revoke(long key) implements GuestCommand {}

    /** The command of the state machine comes from this guest. {@code GuestCall} explains the numbers. */
    record Send(long key, long epoch, long number, long after, long answeredBelow) implements GuestCommand {}

    /** Why a {@link Send} has changed nothing. */
    enum Refusal {
        NOT_HOSTED("the session is not attached to this state, or has moved"),
        TOO_EARLY("an earlier write of the batch was not made"),
        TOO_LATE("the session has made a write with a greater number, or repeats too many");

        final String explanation;

        Refusal(final String explanation) {
            this.explanation = explanation;
        }
    }
}
