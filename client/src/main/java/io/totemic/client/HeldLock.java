/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.replicated.Place;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * A lock that was granted to a client, and belongs to no thread. Check {@link #isHeld} before each use of what the lock
 * protects, or pass on the token. Always release it, also after a loss. Safe from any thread.
 */
public final class HeldLock implements Acquisition, AutoCloseable {
    private final String key;
    private final LeasedLock lock;
    private final Executor callbacks;
    private final CompletableFuture<Void> suspended = new CompletableFuture<>();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    /** Called by the loop before the lock is granted. */
    HeldLock(final String key, final LeasedLock lock, final Executor callbacks) {
        this.key = key;
        this.lock = lock;
        this.callbacks = callbacks;
        lock.onChange(() -> {
            if (lock.grant() == 0) {
                suspended.complete(null);
            }
            if (lock.isLost()) {
                lost.complete(null);
            }
        });
    }

    /** The key of the lock, as {@link io.totemic.lock.FencedLock#key} gives it. */
    public String key() {
        return key;
    }

    /** The fencing token, which is greater than those of all earlier holders. */
    public Place token() {
        return lock.token();
    }

    /**
     * Whether the lock is certainly held at this moment. This becomes false without any message when the lease runs
     * out, and true again if the node renews the lease.
     */
    public boolean isHeld() {
        return lock.isHeld();
    }

    /** For how long from before this call the lock is certainly held, even if its lease is not renewed. */
    public Duration remaining() {
        return lock.remaining();
    }

    /** Completes when the lease has run out for the first time, or the lock is lost: stop whatever it protects. */
    public CompletionStage<Void> whenSuspended() {
        return forApplication(suspended);
    }

    /** Completes when the lock will never be held again. Another holder may have begun before that. */
    public CompletionStage<Void> whenLost() {
        return forApplication(lost);
    }

    /** Why the lock was last suspended or lost, for people; empty if it never was. */
    public Optional<String> trouble() {
        return lock.trouble();
    }

    /** Releases the lock. Completes when the cluster has taken note of that, or cannot. */
    public CompletionStage<Void> release() {
        lock.release();
        return forApplication(lock.over);
    }

    /** Releases the lock, and does not wait. */
    @Override
    public void close() {
        lock.release();
    }

    private CompletionStage<Void> forApplication(final CompletableFuture<Void> ofLoop) {
        return ofLoop.thenRunAsync(() -> {}, callbacks);
    }
}
