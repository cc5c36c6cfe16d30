/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.queue.core;

/**
 * Where a job is in its life, and what its {@link StoredJob#rank} means there. The last five are of the second edition.
 */
public enum Phase {
    /** Waits for the tick with that number. */
    DELAYED,
    /** Waits for that instant, in milliseconds since 1970. */
    TIMED,
    /** A new schedule, which waits for clock reports with later sequence numbers to know when it begins. */
    STARTING,
    /** A repeated job that waits for a replica to compute its next instant. The rank is a sequence number. */
    UNPLANNED,
    /** A repeated job that was due at that instant, when there was no consumer. Later occurrences may join it. */
    PARKED,
    /** Waits for a free slot. The rank is the sequence number at which the job became ready. */
    READY,
    /** A consumer has the job until the tick with that number. */
    CLAIMED,
    /** The job has failed too often. All ranks are 0, and it stays until it is retried or cancelled. */
    DEAD,
    /** Ready, but not for any consumer that had a free slot. The rank is as for {@link #READY}. */
    HELD_BACK,
    /** Its node was lost. Waits until that node consumes again, or for the tick with that number. */
    ORPHANED,
    /** Waits for the end of the claim of the job that it replaces. The rank is that of the phase that follows. */
    FOLLOWING,
    /** Dead, and waits for clock reports with later sequence numbers to know since when. */
    UNDATED,
    /** Dead until that instant, at which it is removed. */
    EXPIRING;

    public boolean isDead() {
        return this == DEAD || this == UNDATED || this == EXPIRING;
    }
}
