/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Activities;
import io.totemic.async.OpenTerms;
import io.totemic.client.transport.Transport;
import io.totemic.log.NodeLoggers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Gives a client what an actor would, without Pekko: all its state is changed by short steps that run one at a time. A
 * step runs on the thread that brings it, so a call costs no switch of threads.
 */
final class Loop {
    static final Logger LOG = NodeLoggers.get("totemic.CLIENT");

    final Transport transport;
    final Activities activities = new Activities();
    final OpenTerms terms = activities.terms();
    private final Queue<Runnable> steps = new ArrayDeque<>();
    private boolean isRunning;

    Loop(final Transport transport) {
        this.transport = transport;
    }

    /** A step that another step brings runs after that one. */
    synchronized void run(final Runnable step) {
        steps.add(step);
        if (isRunning) {
            return;
        }
        isRunning = true;
        try {
            for (Runnable next = steps.poll(); next != null; next = steps.poll()) {
                try {
                    next.run();
                } catch (final RuntimeException e) {
                    // Timers still end each call and each lease.
                    LOG.error("The client has dropped an answer that it could not handle", e);
                }
            }
        } finally {
            isRunning = false;
        }
    }

    long nowNs() {
        return transport.nowNs();
    }

    Runnable after(final Duration delay, final Runnable step) {
        return at(nowNs() + delay.toNanos(), step);
    }

    /** Returns what cancels the step. A step that was cancelled by another step never runs. */
    Runnable at(final long timeNs, final Runnable step) {
        final AtomicBoolean isCancelled = new AtomicBoolean();
        final Runnable cancel = transport.schedule(
                Math.max(0, timeNs - nowNs()),
                () -> run(() -> {
                    if (!isCancelled.get()) {
                        step.run();
                    }
                }));
        return () -> {
            isCancelled.set(true);
            cancel.run();
        };
    }
}
