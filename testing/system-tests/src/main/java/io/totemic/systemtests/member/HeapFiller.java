/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** An application that now and then takes all of the heap that it can get, keeps it for a moment, and releases it. */
final class HeapFiller implements Runnable {

    private static final int[] PIECES_BYTES = {1 << 20, 1 << 14, 1 << 10, 64};
    private static final long KEPT_MS = 20;

    // Allocated before the heap is full, so that only the pieces can fail.
    private final byte[][] taken = new byte[1 << 16][];
    private final long intervalMs;

    private HeapFiller(final long intervalMs) {
        this.intervalMs = intervalMs;
    }

    /** Starts one on a thread of its own. */
    static void start(final long intervalMs) {
        final Thread application = new Thread(new HeapFiller(intervalMs), "application");
        application.setDaemon(true);
        application.start();
    }

    @Override
    public void run() {
        try {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(intervalMs);
                int count = 0;
                for (final int bytes : PIECES_BYTES) {
                    count = takeAll(count, bytes);
                }
                TimeUnit.MILLISECONDS.sleep(KEPT_MS);
                Arrays.fill(taken, null);
            }
        } catch (final InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Takes pieces until there are no more; returns how many it has. */
    private int takeAll(final int before, final int bytes) {
        int count = before;
        try {
            while (count < taken.length) {
                taken[count] = new byte[bytes];
                count++;
            }
        } catch (final OutOfMemoryError full) {
            // The purpose of this class.
        }
        return count;
    }
}
