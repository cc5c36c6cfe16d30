/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Tells how far a long command has got: in one line on a terminal, and otherwise in a line now and then. */
final class Progress implements AutoCloseable {

    private static final long FIRST_AFTER_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long ON_TERMINAL_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long IN_FILE_NS = TimeUnit.SECONDS.toNanos(5);
    private static final double MEGABYTE = 1e6;

    private final PrintWriter out;
    private final boolean isTerminal;
    private final String action;
    private final LongSupplier nowNs;
    private final long beganNs;
    private long totalBytes;
    private long doneBytes;
    private long dueNs;
    private boolean hasPrinted;

    Progress(final PrintWriter out, final boolean isTerminal, final String action, final LongSupplier nowNs) {
        this.out = out;
        this.isTerminal = isTerminal;
        this.action = action;
        this.nowNs = nowNs;
        beganNs = nowNs.getAsLong();
        dueNs = beganNs + FIRST_AFTER_NS;
    }

    static boolean isErrorATerminal() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString().matches("/dev/(pts/|tty).*");
        } catch (final IOException notLinux) {
            return false;
        }
    }

    /** About so many bytes will pass; 0 if that is not known. */
    void expect(final long bytes) {
        totalBytes = bytes;
    }

    void add(final long bytes) {
        doneBytes += bytes;
        if (nowNs.getAsLong() - dueNs >= 0) {
            dueNs = nowNs.getAsLong() + (isTerminal ? ON_TERMINAL_NS : IN_FILE_NS);
            print();
        }
    }

    private void print() {
        hasPrinted = true;
        final double seconds = (nowNs.getAsLong() - beganNs) / 1e9;
        final String line = String.format(
                Locale.ROOT,
                "%s %.0f%s MB, %.0f MB/s",
                action,
                doneBytes / MEGABYTE,
                totalBytes >= doneBytes ? String.format(Locale.ROOT, " of %.0f", totalBytes / MEGABYTE) : "",
                doneBytes / MEGABYTE / seconds);
        out.print(isTerminal ? String.format(Locale.ROOT, "\r%-50s", line) : line + "\n");
        out.flush();
    }

    @Override
    public void close() {
        if (hasPrinted && isTerminal) {
            print();
            out.println();
        }
    }
}
