/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.systemtests.harness.Child;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/** The child's side of a {@link ContestedLock}. */
public final class LockHolder {
    private static final long POLL_NS = 2_000_000;
    private final Locks locks;

    /** With the locks of this table. */
    public LockHolder(final Locks locks) {
        this.locks = locks;
    }

    /** Acquires a lock, and keeps it until it is lost. Reports when it was granted, wanted, and last held. */
    public void hold(final String key) {
        acquire(key, held -> {
            held.whenWanted().thenRun(() -> Child.report("WANTED-" + key));
            final Thread watcher = new Thread(() -> watch(held), "holder");
            watcher.setDaemon(true);
            watcher.start();
        });
    }

    /** Waits for a lock, reports the grant, and releases it. */
    public void inherit(final String key) {
        acquire(key, Locks.Held::close);
    }

    private void acquire(final String key, final Consumer<Locks.Held> onGrant) {
        locks.acquire(key, LockTable.Mode.EXCLUSIVE, null).thenAccept(attempt -> {
            if (attempt instanceof Locks.Held held) {
                Child.report("GRANTED-" + key + " " + System.nanoTime() + " "
                        + held.token().life() + " " + held.token().index());
                onGrant.accept(held);
            } else {
                LockSupport.parkNanos(POLL_NS);
                acquire(key, onGrant);
            }
        });
    }

    private static void watch(final Locks.Held held) {
        final CompletableFuture<?> lost = held.whenLost().toCompletableFuture();
        long lastHeldNs = 0;
        while (!lost.isDone()) {
            // Read first: a pause between the two must not move it.
            final long nowNs = System.nanoTime();
            lastHeldNs = held.isHeld() ? nowNs : lastHeldNs;
            LockSupport.parkNanos(POLL_NS);
        }
        held.close();
        Child.report("LOST-" + held.key() + " " + lastHeldNs);
    }
}
