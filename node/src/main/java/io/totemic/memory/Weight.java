/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;

/** Each kind of user of a {@link Pool}, and how much it may hold for each part that stays free. */
@InternalApi
public enum Weight {
    /** The sessions, locks, calls, watches or slots of the clients that have one token. */
    TENANT(8, 1),

    /** The messages of C programs that the ring has not delivered yet. */
    MESSAGES(7, 1),
    /** The connections of C programs. */
    CONNECTIONS(1, 1),
    /** Trackers, iterators and buffers of C programs, and answers to tools. */
    HANDLES(1, 7),
    /** The keys of the configuration map. A list of all of them takes several times as much. */
    KEYS(1, 31),
    /** Requests, responses, downloads and listeners of HTTP. */
    HTTP(1, 1),
    /** The connections of HTTP. */
    HTTP_CONNECTIONS(1, 2),
    /** The small requests of each of those kinds, which are a user of their own beside the large ones. */
    SMALL_REQUESTS(1, 1),

    /** Connections with a call, when a new client asks for a session. It needs about one more for its other calls. */
    NEW_CLIENT(1, 1),
    /** The same, when a call comes that waits for a lock or for jobs. */
    WAITING_CALL(2, 1),
    /** The same for a call that is answered soon. */
    CALL(3, 1),
    /** The same for a call that keeps a session alive. The rest is for probes, and for new connections. */
    HEARTBEAT(7, 1),

    /** The commands of one state that wait for a disk or a snapshot. */
    BACKLOG(2, 1),
    /** The recent commands of one state, from which other replicas catch up. */
    LOG_TAIL(4, 1),
    /** The commands that the callers of one state have sent, and have had no answer to. */
    SENDER(1, 1),
    /** One state in the reserve of a full cluster. */
    SMALL_STATE(1, 3);

    final int held;
    final int free;

    Weight(final int held, final int free) {
        this.held = held;
        this.free = free;
    }
}
