/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.daemon.process.HangupSignal;
import io.totemic.ipc.linux.QuitSignal;
import java.io.IOException;
import java.util.function.Consumer;

/** The signals that a command can get through {@code totemic}, with their numbers on x86 and Arm. */
public enum PassedSignal {
    HUP(1),
    INT(2),
    QUIT(3),
    USR1(10),
    USR2(12),
    ALRM(14),
    TERM(15),
    WINCH(28);

    private static final int AFTER_SIGNAL = 128;

    final int number;

    PassedSignal(final int number) {
        this.number = number;
    }

    /** Whether people send it to end a program, and not to tell it something. */
    public boolean asksToEnd() {
        return this == HUP || this == INT || this == QUIT || this == TERM;
    }

    /** Does what the signal does to a program without a handler, but runs the shutdown hooks first. */
    public void actAsDefault() {
        if (this != WINCH) {
            System.exit(AFTER_SIGNAL + number);
        }
    }

    /** Passes the signal to {@code handler} on a thread of its own, unless the caller ignores the signal. */
    public void watch(final Caller caller, final Consumer<PassedSignal> handler) {
        if (caller.inheritance().ignores(number) || (this == USR2 && !HangupSignal.isUsr2Free())) {
            return;
        }
        if (this != QUIT) {
            HangupSignal.watch(name(), () -> handler.accept(this));
            return;
        }
        try {
            QuitSignal.watch(() -> new Thread(() -> handler.accept(this), "totemic-quit").start());
        } catch (final IOException noToolInterface) {
            // Such a JVM keeps the signal for itself, and the command runs as well without it.
        }
    }
}
