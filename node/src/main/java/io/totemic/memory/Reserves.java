/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** What small states, and apart from them locks, may use beyond a budget that is used up. Guarded by that budget. */
final class Reserves {
    private final Pool pool;
    private final Map<String, Long> smallBytesByGroup = new HashMap<>();
    private long smallBytes;
    private long lockBytes;

    /** The reserves of this budget, in which these replicas count. */
    Reserves(final long budgetBytes, final Collection<Account> accounts) {
        pool = new Pool(budgetBytes / 16);
        accounts.forEach(account -> onChanged(account.group(), Footprint.NONE, account.footprint()));
    }

    /** The size of each reserve. */
    long bytes() {
        return pool.size();
    }

    /** A state of up to this size is small. */
    long smallMaxBytes() {
        return pool.shareOf(Weight.SMALL_STATE, 0);
    }

    /** The size that this state may reach, however full the budget is. */
    long roomFor(final String group) {
        return pool.shareOf(Weight.SMALL_STATE, smallBytes - smallBytesByGroup.getOrDefault(group, 0L));
    }

    boolean hasRoomForLocks(final long bytes) {
        return lockBytes + bytes <= pool.size();
    }

    void onChanged(final String group, final Footprint before, final Footprint now) {
        lockBytes += lockBytesOf(now) - lockBytesOf(before);
        final long more = smallBytesOf(now) - smallBytesOf(before);
        if (more != 0) {
            smallBytes += more;
            smallBytesByGroup.merge(group, more, (had, added) -> had + added == 0 ? null : had + added);
        }
    }

    private static long lockBytesOf(final Footprint size) {
        return size.whenFull().hasReserve() ? size.heapBytes() : 0;
    }

    private long smallBytesOf(final Footprint size) {
        return !size.whenFull().hasReserve() && size.heapBytes() <= smallMaxBytes() ? size.heapBytes() : 0;
    }
}
