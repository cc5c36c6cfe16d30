/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.protocol.codec.FrameFault;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the frames that did not reach the protocol actors: handshakes, and dropped frames by fault. Written by the
 * ring loop, read by any thread.
 */
public final class FrameCounters {

    private final EnumMap<FrameFault, AtomicLong> faults = new EnumMap<>(FrameFault.class);
    private final AtomicLong handshakes = new AtomicLong();

    /** Counters that start at zero. */
    public FrameCounters() {
        for (final FrameFault fault : FrameFault.values()) {
            faults.put(fault, new AtomicLong());
        }
    }

    void count(final FrameFault fault) {
        faults.get(fault).incrementAndGet();
    }

    void countHandshake() {
        handshakes.incrementAndGet();
    }

    /** Challenges and answers that were accepted; they are not for the protocol actors. */
    public long handshakes() {
        return handshakes.get();
    }

    /** The current counters, by fault. */
    public Map<FrameFault, Long> snapshot() {
        final EnumMap<FrameFault, Long> counts = new EnumMap<>(FrameFault.class);
        faults.forEach((fault, count) -> counts.put(fault, count.get()));
        return counts;
    }
}
