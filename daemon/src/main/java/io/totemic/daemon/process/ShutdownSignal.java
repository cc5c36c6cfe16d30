/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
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
