/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.memory.core.Announcement;
import io.totemic.memory.core.Ledger;
import java.util.Collection;
import java.util.SortedMap;

/** Decides when the sizes of the large durable states are noted in {@link StoredSizes}. Guarded by the budget. */
final class SizeNotes {
    /** A state is large, and a change is worth a note, from this fraction of the budget on. */
    private static final int STEPS = 256;

    private final StoredSizes stored;
    private final Ledger ledger;
    private long unnotedBytes;
    private boolean isDue;

    SizeNotes(final StoredSizes stored, final Ledger ledger) {
        this.stored = stored;
        this.ledger = ledger;
    }

    private long stepBytes() {
        return ledger.limitBytes() / STEPS;
    }

    void onGrown(final long moreBytes) {
        unnotedBytes += Math.abs(moreBytes);
    }

    /** A replica of this size has begun or ceased to serve, or has closed. */
    void onStanding(final Footprint size) {
        isDue |= size.heapBytes() > stepBytes();
    }

    void onLimitChanged() {
        isDue = true;
    }

    /** Whether {@link #note} has news since the last call. */
    boolean takeNews() {
        final boolean hasNews = isDue || unnotedBytes > stepBytes();
        if (hasNews) {
            isDue = false;
            unnotedBytes = 0;
        }
        return hasNews;
    }

    void note(final Collection<Account> accounts, final long toleranceBytes) {
        final SortedMap<String, Long> sizes = ledger.stored();
        accounts.stream()
                .filter(account -> account.isDurable() && account.footprint().heapBytes() > stepBytes())
                .forEach(account ->
                        sizes.merge(account.group(), account.footprint().heapBytes(), Math::max));
        sizes.values().removeIf(bytes -> bytes <= stepBytes());
        while (sizes.size() > Announcement.ENTRIES_MAX) {
            sizes.remove(sizes.lastKey());
        }
        stored.note(sizes, toleranceBytes);
    }
}
