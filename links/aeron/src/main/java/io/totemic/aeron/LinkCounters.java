/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counters of what the link has carried and dropped. Written by the loop without fences; other threads read them with a
 * short delay.
 */
public final class LinkCounters {

    /** The counters; all of them only grow. */
    public enum Counter {
        /** Data frames given to Aeron. */
        DATA_SENT,
        /** Data frames received from peers. */
        DATA_RECEIVED,
        /** Tokens given to Aeron. */
        TOKENS_SENT,
        /** Control frames given to Aeron, one for each peer. */
        CONTROL_SENT,
        /** Tokens and control frames received from peers. */
        TOKENS_AND_CONTROL_RECEIVED,
        /** Frames that Aeron refused at first; data and tokens were kept and offered again. */
        REFUSED,
        /** Frames dropped because too many refused frames were waiting. */
        DROPPED_QUEUE_FULL,
        /** Frames dropped because no peer, or not the addressed one, was connected. */
        DROPPED_NOT_CONNECTED,
        /** How often driver and client were restarted. */
        REBUILDS,
        /** How often the subscriptions were closed and added again. */
        RESUBSCRIPTIONS,
        /** Publications added again because their positions were used up. */
        PUBLICATIONS_READDED,
        /** Errors that Aeron reported. */
        AERON_ERRORS,
        /** Datagrams read from the node's sockets, including Aeron's own. */
        DATAGRAMS_RECEIVED,
        /** Datagrams and fragments dropped because no peer sends such lengths or positions. */
        MALFORMED_DATAGRAMS,
        /** Frames dropped because one of their fragments was lost. */
        INCOMPLETE_FRAMES,
        /** Datagrams dropped because their session belongs to no node of the nodelist. */
        FOREIGN_SESSIONS,
        /** Datagrams that the system did not send because it has no route to the peer. */
        UNREACHABLE,
        /** Failures to read from a socket. */
        SOCKET_ERRORS
    }

    private final Map<Counter, AtomicLong> values = new EnumMap<>(Counter.class);

    LinkCounters() {
        for (final Counter counter : Counter.values()) {
            values.put(counter, new AtomicLong());
        }
    }

    /** Value of one counter. Called by any thread. */
    public long get(final Counter counter) {
        return values.get(counter).getOpaque();
    }

    void increment(final Counter counter) {
        final AtomicLong value = values.get(counter);
        value.setOpaque(value.getPlain() + 1);
    }
}
