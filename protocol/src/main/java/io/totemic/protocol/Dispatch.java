/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import io.totemic.annotation.InternalApi;

/**
 * What a replica tells the ring about a message, so that the ring can take a shorter way.
 *
 * @param mayLack how many members may still lack a safe message when it is delivered. Only a sequencer makes use of
 *     this; the token waits for all members
 */
@InternalApi
public record Dispatch(Purpose purpose, int mayLack) {

    /** For every message that does not come from a replica. */
    public static final Dispatch ORDINARY = new Dispatch(Purpose.ORDINARY, 0);

    /**
     * What a message is for. All but ordinary messages may go through a sequencer. If the ring ends meanwhile, their
     * sender receives them after a gap, and cannot tell whether any other member has.
     */
    public enum Purpose {
        /** The message waits for the token, and has all guarantees of Totem. */
        ORDINARY,

        /** A call for which only its sender waits. The other members may deliver it a millisecond later. */
        CALL,

        /** A call for which other members may wait too, such as the release of a lock. */
        URGENT_CALL,

        /** An answer to calls. It gives its sender no reason to become the sequencer. */
        REPORT
    }

    /** Whether the message must wait for the token. */
    public boolean isOrdinary() {
        return purpose == Purpose.ORDINARY;
    }
}
