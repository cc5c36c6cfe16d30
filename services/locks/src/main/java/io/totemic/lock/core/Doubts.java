/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.replicated.Place;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The requests that are about to be refused. An unlock returns before its release is ordered, so the table may show a
 * holder that has left. A refusal therefore waits until the node of a holder has vouched for it, after the request was
 * made. If all those holders go instead, any later one has had the lock during the request.
 *
 * <pre>
 * step       input                                        next
 * UNASKED    the question is sent                         ASKED
 * ASKED      the question is in the order                 ORDERED
 * ORDERED    a node that has seen it vouches              VOUCHED
 * any other  a pause, in which either may have been lost  UNASKED
 * </pre>
 *
 * <p>Source: {@code docs/decisions/0185-an-unlock-does-not-wait.md}.
 */
final class Doubts {

    private static final class Doubt {
        /** Of the holders that the request has found. */
        private final Place token;

        private boolean isAsked;
        private boolean isVouched;

        /** Null until a question is in the order. */
        private Place askedAt;

        private Doubt(final Place token) {
            this.token = token;
        }
    }

    private final Map<String, Map<Long, Doubt>> byKey = new HashMap<>();

    boolean has(final String key, final long number) {
        return at(key).containsKey(number);
    }

    /** Begins a doubt about the holders under this token, unless the request has one. */
    void begin(final String key, final long number, final Place token) {
        byKey.computeIfAbsent(key, absent -> new TreeMap<>()).putIfAbsent(number, new Doubt(token));
    }

    /** Whether the holders under this token are those that the request has found, and none has been vouched for. */
    boolean isOpen(final String key, final long number, final Place token) {
        final Doubt doubt = at(key).get(number);
        return !doubt.isVouched && doubt.token.equals(token);
    }

    boolean isVouched(final String key, final long number) {
        return has(key, number) && at(key).get(number).isVouched;
    }

    /** Returns whether the question is to be sent now. */
    boolean takeQuestion(final String key, final long number) {
        final Doubt doubt = at(key).get(number);
        final boolean isDue = !doubt.isAsked;
        doubt.isAsked = true;
        return isDue;
    }

    void onPause(final String key, final long number) {
        if (has(key, number)) {
            at(key).get(number).isAsked = false;
        }
    }

    void onAsked(final String key, final long number, final Place at) {
        final Doubt doubt = at(key).get(number);
        if (doubt != null && doubt.askedAt == null) {
            doubt.askedAt = at;
        }
    }

    void onVouched(final String key, final Place seen) {
        at(key).values()
                .forEach(doubt -> doubt.isVouched |= doubt.askedAt != null && doubt.askedAt.compareTo(seen) <= 0);
    }

    Set<Long> requestsFor(final String key) {
        return at(key).keySet();
    }

    void end(final String key, final long number) {
        if (has(key, number)) {
            byKey.get(key).remove(number);
            byKey.remove(key, Map.of());
        }
    }

    private Map<Long, Doubt> at(final String key) {
        return byKey.getOrDefault(key, Map.of());
    }
}
