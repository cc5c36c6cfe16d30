/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.calls.Refresh;
import io.totemic.log.NodeLoggers;
import io.totemic.replicated.Place;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.slf4j.Logger;

/**
 * Waits for the lock of a {@link LeaderElection}, and again whenever it has lost or released it. One task at a time
 * compares what the listener was told with the lock as it is now, so nothing queues up behind a slow listener. The lock
 * is released only after {@code onDeposed} has returned.
 *
 * <p>Safe from any thread.
 */
final class Candidate {
    static final String KEY = "leader";
    private static final Logger LOCK = NodeLoggers.get("totemic.LOCK");

    private final Locks locks;

    private final LeaderElection.Listener listener;
    private final Refresh refresh;
    private volatile Locks.Held held;
    private volatile Locks.Held resigned;

    /** The grant under which the listener leads; 0 if it does not. Used only by the task. */
    private int toldGrant;

    Candidate(final Locks locks, final Executor callbacks, final LeaderElection.Listener listener) {
        this.locks = locks;
        refresh = new Refresh(callbacks, this::compare);
        this.listener = listener;
    }

    /** Without a time limit, only a table that has ended refuses. */
    void stand() {
        locks.acquire(KEY, LockTable.Mode.EXCLUSIVE, null).thenAccept(attempt -> {
            if (attempt instanceof Locks.Held granted) {
                held = granted;
                granted.caller().onChange(refresh::request);
                refresh.request();
            }
        });
    }

    Optional<Place> token() {
        return Optional.ofNullable(held)
                .filter(now -> !now.equals(resigned) && now.isHeld())
                .map(Locks.Held::token);
    }

    void resign() {
        final Locks.Held now = held;
        if (now != null && now.caller().grant() != 0) {
            resigned = now;
            refresh.request();
        }
    }

    private void compare() {
        final Locks.Held now = held;
        if (now == null) {
            return;
        }
        if (toldGrant != 0 && toldGrant != grantOf(now)) {
            toldGrant = 0;
            call(listener::onDeposed);
        }
        if (toldGrant != 0) {
            return;
        }
        toldGrant = grantOf(now);
        if (toldGrant != 0) {
            call(() -> listener.onElected(now.token()));
        } else if (now.equals(resigned) || now.caller().isLost()) {
            held = null;
            now.close();
            stand();
        }
    }

    private int grantOf(final Locks.Held lock) {
        return lock.equals(resigned) ? 0 : lock.caller().grant();
    }

    private static void call(final Runnable method) {
        try {
            method.run();
        } catch (final Throwable thrown) {
            LOCK.error("The listener of a leader election has failed", thrown);
        }
    }
}
