/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import java.util.ArrayDeque;
import java.util.Deque;

/** What a member has sent and waits for capacity, in its order. Used only on the ring loop. */
final class CreditLine {

    /** One or more messages. */
    interface Entry {
        /** Returns false if something is to be offered again. */
        boolean offer();
    }

    private final Deque<Entry> entries = new ArrayDeque<>();

    void add(final Entry entry) {
        entries.addLast(entry);
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Offers the entries in order, until one is to be tried again. */
    void offer() {
        while (!entries.isEmpty() && entries.getFirst().offer()) {
            entries.removeFirst();
        }
    }
}
