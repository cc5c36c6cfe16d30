/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.process;

import java.lang.reflect.Proxy;

/**
 * SIGHUP, with which log rotation programs announce that they have moved the log files. Without a handler the signal
 * would end the process.
 */
public final class HangupSignal {

    private static final String NUMBER_OF_SIGUSR2 = "12";

    private HangupSignal() {}

    /**
     * Makes the signal run {@code onSignal}, and nothing else, on a thread of the JVM.
     *
     * @return false if this JVM does not handle signals, as with {@code -Xrs}, or was started with this one ignored, as
     *     by nohup
     */
    public static boolean watch(final Runnable onSignal) {
        return watch("HUP", onSignal);
    }

    /** The same for the signal of this name, such as TERM. */
    @SuppressWarnings("ReferenceEquality") // the same object is meant
    public static boolean watch(final String name, final Runnable onSignal) {
        try {
            // By reflection, because the compiler has a warning for each use of these classes that cannot be switched
            // off.
            final Class<?> signal = Class.forName("sun.misc.Signal");
            final Class<?> handler = Class.forName("sun.misc.SignalHandler");
            final Object ours = Proxy.newProxyInstance(
                    HangupSignal.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                        onSignal.run();
                        return null;
                    });
            final Object before = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), ours);
            return before != handler.getField("SIG_IGN").get(null);
        } catch (final ReflectiveOperationException unavailable) {
            return false;
        }
    }

    /** HotSpot leaves SIGUSR2 to us only if a variable gives it another signal. The launcher sets that variable. */
    public static boolean isUsr2Free() {
        return !System.getenv()
                .getOrDefault("_JAVA_SR_SIGNUM", NUMBER_OF_SIGUSR2)
                .equals(NUMBER_OF_SIGUSR2);
    }
}
