/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc;

import io.totemic.memory.ClientBudget;
import io.totemic.protocol.group.Payload;
import java.util.IdentityHashMap;

/**
 * Counts the events that wait for all clients against their budget. A payload that waits for several clients is in
 * memory once, and counts once. Used only on the client loop.
 */
final class UnreadEvents {

    /** Shorter payloads count for each client, which is cheaper than finding them again. */
    private static final int SHARED_MIN_BYTES = 512;

    private final ClientBudget.Account account;
    private final IdentityHashMap<Payload, Integer> holders = new IdentityHashMap<>();

    UnreadEvents(final ClientBudget budget) {
        account = budget.open(ClientBudget.Use.EVENTS);
    }

    /** An event of {@code ownBytes} begins to wait; {@code payload} is null if it has none that counts. */
    void add(final int ownBytes, final Payload payload) {
        final boolean isCounted = payload != null
                && (payload.length() < SHARED_MIN_BYTES || holders.merge(payload, 1, Integer::sum) == 1);
        account.take(ownBytes + (isCounted ? (long) payload.length() : 0));
    }

    /** Such an event no longer waits. */
    void remove(final int ownBytes, final Payload payload) {
        final boolean isCounted = payload != null
                && (payload.length() < SHARED_MIN_BYTES
                        || holders.compute(payload, (same, count) -> count == 1 ? null : count - 1) == null);
        account.release(ownBytes + (isCounted ? (long) payload.length() : 0));
    }
}
