/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Bounds the bytes that the states of one node have sent, and have had no answer to. No ledger counts these bytes yet.
 *
 * <p>The window is a {@link Pool}, so a sender that hangs does not stop the others. A sender that has nothing under way
 * may always send a small command. For a large one it waits in line until the window is not used up.
 *
 * @param <T> a sender
 */
final class Credits<T> {
    static final long SMALL_BYTES = 4 * 1024;

    private final Map<T, Long> underWay = new HashMap<>();
    private final Map<T, Long> line = new LinkedHashMap<>();

    /** Set aside for those who have come to the head of the line. */
    private final Map<T, Long> granted = new HashMap<>();

    /** Senders that have long had no answer. What they have under way does not count against the others. */
    private final Set<T> stuck = new HashSet<>();

    private long bytes;

    /** Whether the sender may send so many bytes now. If it may, they count until {@link #giveBack}. */
    boolean take(final T sender, final long wanted, final long windowBytes) {
        final long own = underWay.getOrDefault(sender, 0L);
        final boolean isItsTurn = granted.containsKey(sender);
        final boolean isAllowed = own > 0
                ? line.isEmpty()
                        && !stuck.contains(sender)
                        && new Pool(windowBytes).admits(Weight.SENDER, bytes, own, wanted)
                : isItsTurn || wanted <= SMALL_BYTES || (line.isEmpty() && bytes < windowBytes);
        if (isAllowed) {
            withdraw(sender);
            underWay.put(sender, own + wanted);
            bytes += wanted;
        } else if (own == 0) {
            line.put(sender, wanted);
        }
        return isAllowed;
    }

    /** A command has been answered. */
    void giveBack(final T sender, final long answered) {
        if (underWay.containsKey(sender)) {
            bytes += stuck.remove(sender) ? underWay.get(sender) : 0;
            underWay.compute(sender, (same, own) -> own == answered ? null : own - answered);
            bytes -= answered;
        }
    }

    /** The sender has long had no answer, as when its disks hang. It sends no more until it has one. */
    void onStuck(final T sender) {
        if (underWay.containsKey(sender) && stuck.add(sender)) {
            bytes -= underWay.get(sender);
        }
    }

    /** What the senders that are stuck have under way. */
    long stuckBytes() {
        return stuck.stream().mapToLong(underWay::get).sum();
    }

    /** The sender waits no longer. */
    void withdraw(final T sender) {
        line.remove(sender);
        final Long unused = granted.remove(sender);
        bytes -= unused == null ? 0 : unused;
    }

    /** The sender has ended. */
    void remove(final T sender) {
        withdraw(sender);
        giveBack(sender, underWay.getOrDefault(sender, 0L));
    }

    /** Those in the line whose turn it is. Each must {@link #take} or {@link #withdraw}. */
    @SuppressWarnings("MixedMutabilityReturnType") // callers only read it
    List<T> grant(final long windowBytes) {
        if (line.isEmpty()) {
            return List.of();
        }
        final List<T> next = new ArrayList<>();
        while (!line.isEmpty() && bytes < windowBytes) {
            final T first = line.keySet().iterator().next();
            granted.put(first, line.remove(first));
            bytes += granted.get(first);
            next.add(first);
        }
        return next;
    }
}
