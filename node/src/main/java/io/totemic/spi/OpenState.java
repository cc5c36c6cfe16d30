/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spi;

import io.totemic.annotation.InternalApi;
import io.totemic.replicated.StateLimits;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A state that is open on this node, as its keeper and its gateway see it. Safe from any thread. */
@InternalApi
public interface OpenState {

    /** Why a call would wait now, and then end with an unknown outcome; empty if it would not. */
    default Optional<String> obstacle() {
        return Optional.empty();
    }

    /** Whether the sessions of clients can be guests of this state. */
    default boolean hasGuests() {
        return false;
    }

    /** Only for a state that has guests. The request comes before all calls that are made after it. */
    default void host(final GuestRequest request) {}

    /** The state has been given all that the client still wants there, and may take the rest from the guest. */
    default void onListed(final Visit visit) {}

    /**
     * Replaces the limits that are stored with the state, on all nodes. The stage fails with {@code NotDoneException}.
     *
     * @throws IllegalArgumentException if a state of this type cannot have these limits
     */
    default CompletionStage<Void> setLimits(final StateLimits limits) {
        throw new IllegalArgumentException("only maps, queues and topics have limits");
    }

    /** The stored limits, as far as this node knows them. They are up to date after a call of this node. */
    default StateLimits limits() {
        return StateLimits.ofBytes(0);
    }

    boolean isClosed();

    /** Whether the replica will never serve again, because it is closed or has failed. */
    default boolean hasEnded() {
        return isClosed();
    }

    void close();

    CompletionStage<?> whenStopped();
}
