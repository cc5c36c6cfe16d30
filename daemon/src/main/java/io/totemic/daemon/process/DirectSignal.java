/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import java.lang.reflect.Field;
import java.util.Map;

/**
 * Handles a signal without a new thread. The JVM starts one for each signal, and loses the signal if the host refuses
 * that. It has no other interface, but it first looks the signal up in a table, and so asks a key of ours.
 */
final class DirectSignal {
    private final Object signal;
    private final Runnable onSignal;

    private DirectSignal(final Object signal, final Runnable onSignal) {
        this.signal = signal;
        this.onSignal = onSignal;
    }

    /**
     * Replaces the handler of a signal for good. Does nothing if it has none, or if this JVM is made differently.
     *
     * @param onSignal must return at once, because other signals wait for its thread
     */
    static void replace(final String name, final Runnable onSignal) {
        try {
            final Class<?> type = Class.forName("jdk.internal.misc.Signal");
            final Field field = type.getDeclaredField("handlers");
            field.setAccessible(true);
            @SuppressWarnings("unchecked") // the JVM only reads from it by key
            final Map<Object, Object> handlers = (Map<Object, Object>) field.get(null);
            final Object signal = type.getConstructor(String.class).newInstance(name);
            synchronized (handlers) {
                final Object handler = handlers.remove(signal);
                if (handler != null) {
                    handlers.put(new DirectSignal(signal, onSignal), handler);
                }
            }
        } catch (final ReflectiveOperationException | RuntimeException otherwiseMade) {
            // The usual handler stays.
        }
    }

    /** Never equal to a signal, so the JVM finds no handler to start a thread for. */
    @Override
    public boolean equals(final Object asked) {
        if (signal.equals(asked)) {
            onSignal.run();
        }
        return this == asked;
    }

    @Override
    public int hashCode() {
        return signal.hashCode();
    }
}
