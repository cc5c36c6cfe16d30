/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.simulation.seams.Seams;
import java.io.OutputStream;
import java.io.PrintStream;

/**
 * Sends what simulated processes print to the timelines of their runs, which catches the console of any logging
 * library. What other threads and the test method print passes through.
 */
final class Console extends OutputStream {

    /** With the value {@code on}, simulated processes print to the console too. */
    static final String PROPERTY = "totemic.log";

    private static int runs;
    private static Console out;
    private static Console err;

    private final PrintStream original;
    private final PrintStream replacement = new PrintStream(this, true);
    private final boolean isEchoed = "on".equals(System.getProperty(PROPERTY));

    private Console(final PrintStream original) {
        this.original = original;
    }

    static synchronized void divert() {
        if (runs++ == 0) {
            out = new Console(System.out);
            err = new Console(System.err);
            System.setOut(out.replacement);
            System.setErr(err.replacement);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same object is meant
    static synchronized void restore() {
        if (--runs == 0) {
            System.setOut(System.out == out.replacement ? out.original : System.out);
            System.setErr(System.err == err.replacement ? err.original : System.err);
        }
    }

    @Override
    public void write(final int octet) {
        write(new byte[] {(byte) octet}, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) {
        final boolean isTaken = Seams.current() instanceof VirtualWorld world && world.print(bytes, offset, length);
        if (!isTaken || isEchoed) {
            original.write(bytes, offset, length);
        }
    }

    @Override
    public void flush() {
        original.flush();
    }
}
