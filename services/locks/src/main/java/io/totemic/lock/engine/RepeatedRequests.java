/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.engine;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * What becomes of an owner that requests its lock again, as it does after a restart. A holder is told its standing once
 * more. A request that follows the owner's own release is made when that release is over.
 *
 * @param <A> requests of owners
 * @param <E> events for owners
 */
final class RepeatedRequests<A, E> {
    private final Map<Long, E> standings = new HashMap<>();

    /** The requests that are being released, each with the one that is to follow it. */
    private final Map<Long, Optional<A>> releasing = new HashMap<>();

    private final Queue<A> due = new ArrayDeque<>();

    /** The owner was told that it holds the lock, or that the lock is suspended. */
    void onTold(final long number, final E standing) {
        standings.put(number, standing);
    }

    void onRelease(final long number) {
        releasing.put(number, Optional.empty());
    }

    /** The owner of this request has made another one. Returns what to tell that owner. */
    Optional<E> onRepeated(final long number, final A request) {
        if (releasing.containsKey(number)) {
            releasing.put(number, Optional.of(request));
            return Optional.empty();
        }
        return Optional.ofNullable(standings.get(number));
    }

    void onOver(final long number) {
        standings.remove(number);
        releasing.getOrDefault(number, Optional.empty()).ifPresent(due::add);
        releasing.remove(number);
    }

    /** Takes a request whose predecessor is over. */
    Optional<A> takeDue() {
        return Optional.ofNullable(due.poll());
    }
}
