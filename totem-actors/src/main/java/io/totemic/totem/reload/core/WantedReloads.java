/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.reload.core;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.ReloadResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The reloads that were requested on this node. One that meets another reload or a ring change is tried again for a
 * while: tools reload on all hosts at once, or right after they have stopped a node, and do not try again themselves.
 *
 * <p>Times in ns. Not thread-safe; called only by the actor of reloads.
 */
public final class WantedReloads {
    private static final long PAUSE_NS = 100_000_000L;
    private static final int REPEATED_MAX = 64;

    /** A request that is to be made again. */
    public record Wanted(int ticket, String proposal, long untilNs) {}

    private final long timeoutNs;
    private final Map<Integer, Wanted> underWay = new HashMap<>();
    private final List<Wanted> waiting = new ArrayList<>();
    private long deadlineNs = Deadlines.NONE;

    /** Requests are made again for this long. */
    public WantedReloads(final long timeoutNs) {
        this.timeoutNs = timeoutNs;
    }

    /** A request is made for the first time. Returns the waiting ones that it replaces. */
    public List<Wanted> onWanted(final int ticket, final String proposal, final long nowNs) {
        // An earlier proposal must not be made after a later one.
        underWay.values().removeIf(earlier -> !earlier.proposal.equals(proposal));
        if (underWay.size() + waiting.size() < REPEATED_MAX) {
            underWay.put(ticket, new Wanted(ticket, proposal, nowNs + timeoutNs));
        }
        final List<Wanted> replaced = waiting.stream()
                .filter(earlier -> !earlier.proposal.equals(proposal))
                .toList();
        waiting.removeAll(replaced);
        return replaced;
    }

    /** Whether this answer goes to the caller. Otherwise the request will be due again. */
    public boolean isFinal(final int ticket, final ReloadResult result, final long nowNs) {
        final Wanted wanted = underWay.remove(ticket);
        if (wanted == null || !(result instanceof ReloadResult.TryAgain) || nowNs >= wanted.untilNs) {
            return true;
        }
        waiting.add(wanted);
        deadlineNs = Math.min(deadlineNs, nowNs + PAUSE_NS);
        return false;
    }

    /** When to call {@link #pollDue}; {@code Deadlines.NONE} for never. */
    public long deadlineNs() {
        return deadlineNs;
    }

    /** The requests to make again now. */
    public List<Wanted> pollDue(final long nowNs) {
        if (nowNs < deadlineNs) {
            return List.of();
        }
        final List<Wanted> due = List.copyOf(waiting);
        due.forEach(wanted -> underWay.put(wanted.ticket, wanted));
        waiting.clear();
        deadlineNs = Deadlines.NONE;
        return due;
    }
}
