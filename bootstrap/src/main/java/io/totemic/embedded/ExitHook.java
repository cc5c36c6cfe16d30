/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import io.totemic.log.NodeLoggers;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.Cancellable;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * Lets the node leave when the JVM exits. It stands in for Pekko's hook, which cannot be held back once it is
 * registered: the JVM runs all hooks at once, so the node would leave while a framework still serves requests.
 */
final class ExitHook {
    /** The setting of Pekko's own hook, by which the application also turns this one on and off. */
    static final String SETTING = "pekko.coordinated-shutdown.run-by-jvm-shutdown-hook";

    private static final Duration WAITED_AT_LEAST = Duration.ofSeconds(3);

    private final ActorSystem<?> system;
    private int holders;
    private boolean isExiting;

    ExitHook(final ActorSystem<?> system, final boolean isOn) {
        this.system = system;
        if (isOn) {
            final Cancellable hook =
                    CoordinatedShutdown.get(system).addCancellableJvmShutdownHook((Runnable) this::onExit);
            system.getWhenTerminated().thenRun(hook::cancel);
        }
    }

    /** Keeps the node running through the exit of the JVM, until {@link #release}. */
    synchronized void hold() {
        holders++;
    }

    /** If the JVM is exiting, the node leaves now. */
    void release() {
        synchronized (this) {
            holders--;
        }
        leaveIfDue();
    }

    private void onExit() {
        synchronized (this) {
            isExiting = true;
        }
        leaveIfDue();
    }

    private synchronized boolean isDue() {
        return isExiting && holders == 0;
    }

    private void leaveIfDue() {
        if (!isDue() || system.getWhenTerminated().toCompletableFuture().isDone()) {
            return;
        }
        final CoordinatedShutdown shutdown = CoordinatedShutdown.get(system);
        final long limitNs = Math.max(shutdown.totalTimeout().toNanos(), WAITED_AT_LEAST.toNanos());
        try {
            shutdown.runAll(CoordinatedShutdown.jvmExitReason())
                    .applyToEither(system.getWhenTerminated(), done -> done)
                    .toCompletableFuture()
                    .get(limitNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final ExecutionException | TimeoutException e) {
            NodeLoggers.get("totemic.MAIN").warn("The JVM exits before the node has left: {}", e.toString());
        }
    }
}
