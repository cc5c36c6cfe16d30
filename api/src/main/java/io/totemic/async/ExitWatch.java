/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Finds the handlers of jobs that end their own application. That shutdown is orderly, so their jobs would otherwise
 * pass on without using an attempt, and end one node after the other. Safe from any thread.
 */
@InternalApi
public final class ExitWatch {

    private static final Map<Thread, Runnable> HANDLERS = new ConcurrentHashMap<>();
    private static final Thread HOOK = new Thread(ExitWatch::onExit, "totemic-exit-watch");

    private static int threads;

    private ExitWatch() {}

    /** Runs the handler on this thread. {@code onBlamed} is called, at most once, if it begins the shutdown. */
    public static void run(final Runnable handler, final Runnable onBlamed) {
        HANDLERS.put(Thread.currentThread(), onBlamed);
        try {
            handler.run();
        } finally {
            HANDLERS.remove(Thread.currentThread());
        }
    }

    /** This thread is ending the application. */
    static void blame(final Thread thread) {
        Optional.ofNullable(HANDLERS.remove(thread)).ifPresent(Runnable::run);
    }

    /** Runs the life of a thread for handlers. The hook exists only meanwhile, so that it keeps no class loader. */
    static void during(final Runnable life) {
        count(1);
        try {
            life.run();
        } finally {
            count(-1);
        }
    }

    private static synchronized void count(final int change) {
        threads += change;
        try {
            if (threads == 0) {
                Runtime.getRuntime().removeShutdownHook(HOOK);
            } else if (threads == 1 && change > 0) {
                Runtime.getRuntime().addShutdownHook(HOOK);
            }
        } catch (final IllegalStateException exiting) {
            // The shutdown has begun already, so no later handler is its cause.
        }
    }

    private static void onExit() {
        HANDLERS.keySet().stream().filter(ExitWatch::runsTheHooks).forEach(ExitWatch::blame);
    }

    /** A thread that calls {@code System.exit} second only waits for the first. */
    private static boolean runsTheHooks(final Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")
                        && frame.getMethodName().equals("runHooks"));
    }
}
