/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.NodeProcess;

/** A lock that one process holds and another waits for. Times are those of the clock that the processes share. */
public record ContestedLock(String key, NodeProcess holder, NodeProcess heir) {
    private static final long LIMIT_S = 90;

    /** Returns when the heir is in the queue. Both processes pass these commands to a {@link LockHolder}. */
    public static ContestedLock between(final NodeProcess holder, final NodeProcess heir) throws InterruptedException {
        final ContestedLock lock = new ContestedLock(Long.toHexString(System.nanoTime()), holder, heir);
        holder.send("HOLD " + lock.key);
        lock.await(holder, "GRANTED");
        heir.send("INHERIT " + lock.key);
        lock.await(holder, "WANTED");
        return lock;
    }

    /** Waits until the heir has the lock, and returns since when. */
    public long awaitMoveNs() throws InterruptedException {
        return await(heir, "GRANTED").number(0);
    }

    /** Waits until the holder knows of its loss. Returns how long nobody held the lock: negative if both did. */
    public long awaitMarginNs() throws InterruptedException {
        return awaitMoveNs() - await(holder, "LOST").number(0);
    }

    /** Whether the fencing token of the heir is the greater one. */
    public boolean hasTokenGrown() throws InterruptedException {
        return tokenOf(heir).compareTo(tokenOf(holder)) > 0;
    }

    private Place tokenOf(final NodeProcess process) throws InterruptedException {
        final NodeProcess.Line grant = await(process, "GRANTED");
        return new Place(grant.number(1), grant.number(2));
    }

    private NodeProcess.Line await(final NodeProcess process, final String word) throws InterruptedException {
        return process.await(word + "-" + key, 0, LIMIT_S);
    }
}
