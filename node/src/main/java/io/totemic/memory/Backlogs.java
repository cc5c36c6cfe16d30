/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.memory;

import io.totemic.annotation.InternalApi;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Shares memory among the commands that wait for a disk or for a snapshot. A backlog may have twice as much as is still
 * free. So a single one gets two thirds, and one that is stuck always leaves room for the others. Source: Choudhury,
 * Hahne: Dynamic Queue Length Thresholds for Shared-Memory Packet Switches.
 */
@InternalApi
public final class Backlogs {

    /** So much is always allowed, because replacing it by a snapshot would gain nothing. */
    private static final long LEAST_BYTES = 16 * 1024;

    /** One backlog. Called only by the actor of its replica. */
    public final class Backlog {
        private long bytes;

        public void set(final long nowBytes) {
            if (nowBytes != bytes) {
                totalBytes.addAndGet(nowBytes - bytes);
                bytes = nowBytes;
            }
        }

        public boolean isTooLong() {
            return bytes > LEAST_BYTES && bytes > 2 * (limitBytes - totalBytes.get());
        }
    }

    private final long limitBytes;
    private final AtomicLong totalBytes = new AtomicLong();

    Backlogs(final long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** An empty backlog. It must be set to 0 when its replica ends. */
    public Backlog open() {
        return new Backlog();
    }

    /** The bytes of commands that wait for a disk or for a snapshot. */
    public long totalBytes() {
        return totalBytes.get();
    }
}
