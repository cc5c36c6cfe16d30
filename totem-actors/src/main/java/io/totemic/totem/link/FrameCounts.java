/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the frames of the protocol that a node sends and receives. Written by the ring loop, read by any thread. */
public final class FrameCounts {
    /** The kinds of frames that are counted. */
    public enum Kind {
        ORF_TOKEN,
        COMMIT_TOKEN,
        JOIN,
        MERGE_DETECT,
        TOKEN_HOLD_CANCEL
    }

    private final Map<Kind, AtomicLong> sent = new EnumMap<>(Kind.class);
    private final Map<Kind, AtomicLong> received = new EnumMap<>(Kind.class);

    /** Counters that start at zero. */
    public FrameCounts() {
        for (final Kind kind : Kind.values()) {
            sent.put(kind, new AtomicLong());
            received.put(kind, new AtomicLong());
        }
    }

    /** Frames that were sent; one to all nodes counts once. */
    public long sent(final Kind kind) {
        return sent.get(kind).getOpaque();
    }

    /** Frames that were passed to the protocol. */
    public long received(final Kind kind) {
        return received.get(kind).getOpaque();
    }

    void onSent(final Kind kind) {
        increment(sent.get(kind));
    }

    void onReceived(final Kind kind) {
        increment(received.get(kind));
    }

    private static void increment(final AtomicLong count) {
        count.setOpaque(count.getPlain() + 1);
    }
}
