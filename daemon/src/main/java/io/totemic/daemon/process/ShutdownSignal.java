/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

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

    private final AtomicBoolean isArmed = new AtomicBoolean(true);

    private ShutdownSignal() {}

    /** Makes a signal run {@code onSignal} on a separate thread, and then end the process with the returned status. */
    public static ShutdownSignal watch(final IntSupplier onSignal) {
        Objects.requireNonNull(onSignal, "onSignal");
        final ShutdownSignal signal = new ShutdownSignal();
        final Thread hook = new Thread(
                () -> {
                    if (signal.isArmed.getAndSet(false)) {
                        final int status = onSignal.getAsInt();
                        System.out.flush();
                        System.err.flush();
                        Runtime.getRuntime().halt(status);
                    }
                },
                "totemic-signal");
        Runtime.getRuntime().addShutdownHook(hook);
        return signal;
    }

    /**
     * Makes SIGINT and SIGQUIT end the process like SIGTERM, as they end Corosync's daemons. The JVM by itself goes on
     * after SIGQUIT, and ignores SIGINT if a shell has started it in the background.
     *
     * @param warnings is told if that is not possible
     */
    public static void endLikeCorosync(final Consumer<String> warnings) {
        // The shutdown hooks must not run on the thread that hands out the signals.
        final Runnable end = () -> new Thread(() -> System.exit(ExitStatus.OK), "totemic-shutdown").start();
        try {
            if (!HangupSignal.watch("INT", end)) {
                ThisProcess.heedInterrupts();
                HangupSignal.watch("INT", end);
            }
            QuitSignal.watch(end);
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
