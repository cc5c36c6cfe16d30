/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Counts the copies of states on a node. A state that is written to a slow disk or a slow client becomes such a copy as
 * commands replace its entries. If the copies outgrow their limit, the largest of those that can be given up is. Safe
 * from any thread.
 */
@InternalApi
public final class StateCopies {

    /** One copy. */
    public final class Copy {
        /** Null if the copy cannot be given up. */
        private final Runnable giveUp;

        private volatile long bytes;

        private Copy(final Runnable giveUp) {
            this.giveUp = giveUp;
        }

        /** It must be set to 0 in the end. */
        public void set(final long nowBytes) {
            if (nowBytes != bytes) {
                resize(this, nowBytes);
            }
        }
    }

    private final long limitBytes;
    private final Set<Copy> dispensable = new LinkedHashSet<>();
    private long dispensableBytes;
    private long neededBytes;

    StateCopies(final long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** A copy that is kept in any case. */
    public Copy needed() {
        return new Copy(null);
    }

    /** A copy that {@code giveUp} frees. That may be called by any thread, and must not block. */
    public Copy dispensable(final Runnable giveUp) {
        return new Copy(giveUp);
    }

    /** The bytes of states that are being received, and of earlier states that are still being written or sent. */
    public synchronized long totalBytes() {
        return neededBytes + dispensableBytes;
    }

    private synchronized void resize(final Copy copy, final long nowBytes) {
        count(copy, nowBytes);
        // A quarter always remains, or one large transfer would keep all files from being written.
        while (dispensableBytes > Math.max(limitBytes - neededBytes, limitBytes / 4)) {
            final Copy largest = Collections.max(dispensable, Comparator.comparingLong(each -> each.bytes));
            count(largest, 0);
            largest.giveUp.run();
        }
    }

    private void count(final Copy copy, final long nowBytes) {
        if (copy.giveUp == null) {
            neededBytes += nowBytes - copy.bytes;
        } else {
            dispensableBytes += nowBytes - copy.bytes;
            if (nowBytes == 0) {
                dispensable.remove(copy);
            } else {
                dispensable.add(copy);
            }
        }
        copy.bytes = nowBytes;
    }
}
