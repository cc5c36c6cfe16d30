/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import io.totemic.async.DaemonThreads;
import io.totemic.ipc.linux.QuitSignal;
import io.totemic.ipc.linux.ThisProcess;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/**
 * SIGINT and SIGTERM. Runs a callback and then ends the process with the status that the callback returns, whereas the
 * JVM itself would report the signal.
 */
public final class ShutdownSignal {

    /** The one that has its thread already; null if there is none. */
    private static volatile ShutdownSignal standing;

    private final AtomicBoolean isArmed = new AtomicBoolean(true);
    private final CountDownLatch requested = new CountDownLatch(1);
    private final IntSupplier onSignal;

    private ShutdownSignal(final IntSupplier onSignal) {
        this.onSignal = Objects.requireNonNull(onSignal, "onSignal");
    }

    /** Makes a signal run {@code onSignal} on a separate thread, and then end the process with the returned status. */
    public static ShutdownSignal watch(final IntSupplier onSignal) {
        final ShutdownSignal signal = new ShutdownSignal(onSignal);
        Runtime.getRuntime().addShutdownHook(new Thread(signal::end, "totemic-signal"));
        return signal;
    }

    private void end() {
        if (isArmed.getAndSet(false)) {
            final int status = onSignal.getAsInt();
            System.out.flush();
            System.err.flush();
            Runtime.getRuntime().halt(status);
        }
    }

    /**
     * Starts the thread for the callback now, so that the process can end while its host has no thread to give. No
     * shutdown hook runs then. Must come after {@link #endLikeCorosync}.
     */
    public void standBy() {
        new DaemonThreads("totemic-shutdown").newThread(this::awaitRequest).start();
        standing = this;
        DirectSignal.replace("TERM", ShutdownSignal::request);
        DirectSignal.replace("INT", ShutdownSignal::request);
    }

    private void awaitRequest() {
        try {
            requested.await();
            end();
        } catch (final InterruptedException ending) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the process as a signal does. Returns at once. */
    public static void request() {
        if (standing == null) {
            new Thread(() -> System.exit(ExitStatus.OK), "totemic-shutdown").start();
        } else {
            standing.requested.countDown();
        }
    }

    /**
     * Makes SIGINT and SIGQUIT end the process like SIGTERM, as they end Corosync's daemons. The JVM by itself goes on
     * after SIGQUIT, and ignores SIGINT if a shell has started it in the background.
     *
     * @param warnings is told if that is not possible
     */
    public static void endLikeCorosync(final Consumer<String> warnings) {
        try {
            if (!HangupSignal.watch("INT", ShutdownSignal::request)) {
                ThisProcess.heedInterrupts();
                HangupSignal.watch("INT", ShutdownSignal::request);
            }
            QuitSignal.watch(ShutdownSignal::request);
        } catch (final IOException | LinkageError unavailable) {
            warnings.accept("SIGQUIT does not end this process, so use SIGTERM: " + unavailable.getMessage());
        }
    }

    /**
     * Must be called before the process ends by itself.
     *
     * @return false if a signal came first; the process is about to end in that case
     */
    public boolean disarm() {
        return isArmed.getAndSet(false);
    }

    /** Like {@link #disarm}, but does not return if a signal came first, because its handler ends the process. */
    public void disarmOrAwaitEnd() throws InterruptedException {
        if (!disarm()) {
            new CountDownLatch(1).await();
        }
    }
}
