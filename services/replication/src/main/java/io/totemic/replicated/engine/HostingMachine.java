/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.protocol.group.GroupMember;
import io.totemic.replicated.Place;
import io.totemic.spi.Content;
import io.totemic.spi.GuestView;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A state machine whose states have {@link Guests}: the sessions of clients. A guest is a sender and an owner like any
 * replica, and {@link #retain} counts it among those that have stayed. No encoded command may begin with the byte 0xFF,
 * and no encoded state with four of them.
 */
public interface HostingMachine<S, C, R> extends InspectableMachine<S, C, R> {

    /**
     * Removes what belongs to a guest whose session has ended. Unlike a replica that is lost, it has stopped acting.
     *
     * @param isPlanned whether its client has closed the session
     */
    default S release(final S state, final GroupMember guest, final boolean isPlanned, final Place place) {
        return state;
    }

    /** Whether the state has taken the message of a transaction that had this result. If not, it gets it again. */
    default boolean hasTaken(final R result) {
        return false;
    }

    /** About the memory of the keys and values in a result, which all replicas remember for a while. */
    default long bytesOf(final R result) {
        return 0;
    }

    /** Like {@link #contentOf(Object)}, with a function that finds the session behind an owner. */
    default Content contentOf(final S state, final Function<GroupMember, Optional<GuestView>> guests) {
        return contentOf(state);
    }

    /** How many consumers each owner has, for operators. */
    default Map<GroupMember, Long> consumersOf(final S state) {
        return Map.of();
    }
}
