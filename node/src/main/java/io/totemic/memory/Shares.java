/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the books of a {@link Pool} whose users take first, and give back what is too much. Safe from any thread. */
@InternalApi
public final class Shares {
    /** So much is never too much, because giving it back would cost more than it gains. */
    private static final long LEAST_BYTES = 16 * 1024;

    /** Users are asked to give back only what exceeds their share by this, since finding them takes a search. */
    private static final long TOLERANCE_BYTES = 128 * 1024;

    /** What one user holds. It must be set to 0 in the end. */
    public final class Share {
        private final Runnable onTooLarge;
        private volatile long bytes;

        private Share(final Runnable onTooLarge) {
            this.onTooLarge = onTooLarge;
        }

        public void set(final long nowBytes) {
            if (nowBytes != bytes) {
                change(() -> {
                    totalBytes.addAndGet(nowBytes - bytes);
                    bytes = nowBytes;
                    largestBytes = Math.max(largestBytes, nowBytes);
                    if (nowBytes == 0) {
                        holders.remove(this);
                    } else {
                        holders.add(this);
                    }
                });
            }
        }

        /** What this user may hold while the others stay as they are. */
        public long mostBytes() {
            return pool.shareOf(weight, totalBytes() - bytes);
        }

        public boolean isTooLarge() {
            return bytes > LEAST_BYTES && bytes > mostBytes();
        }
    }

    private final Weight weight;
    private final Set<Share> holders = new LinkedHashSet<>();
    private volatile Pool pool;
    private final AtomicLong totalBytes = new AtomicLong();

    /** No user holds more, except those that have been asked to give back. */
    private long largestBytes;

    Shares(final Weight weight, final long sizeBytes) {
        this.weight = weight;
        pool = new Pool(sizeBytes);
    }

    /** An empty share, whose user asks {@link Share#isTooLarge} whenever it grows. */
    public Share open() {
        return open(() -> {});
    }

    /** An empty share. {@code onTooLarge} runs on any thread if other users have made it so, and must not block. */
    Share open(final Runnable onTooLarge) {
        return new Share(onTooLarge);
    }

    /** What all users hold. */
    public long totalBytes() {
        return totalBytes.get();
    }

    void resize(final long sizeBytes) {
        change(() -> pool = new Pool(sizeBytes));
    }

    private void change(final Runnable change) {
        final List<Share> tooLarge;
        synchronized (this) {
            change.run();
            if (largestBytes == 0
                    || pool.admits(weight, totalBytes() - TOLERANCE_BYTES, largestBytes, 0)
                    || totalBytes() <= TOLERANCE_BYTES) {
                return;
            }
            tooLarge = holders.stream()
                    .filter(each -> each.bytes > each.mostBytes())
                    .toList();
            largestBytes = holders.stream()
                    .filter(each -> each.bytes <= each.mostBytes())
                    .mapToLong(each -> each.bytes)
                    .max()
                    .orElse(0);
        }
        tooLarge.forEach(share -> share.onTooLarge.run());
    }
}
