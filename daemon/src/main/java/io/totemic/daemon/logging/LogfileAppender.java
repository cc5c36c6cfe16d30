/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.FileAppender;
import io.totemic.daemon.host.TrustedPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Appends to a log file that other programs rotate. If the name refers to another file, the appender opens that one; it
 * checks this before writing a line, at most once per second. A truncated file needs no action, because lines are
 * always written to its end.
 */
final class LogfileAppender extends FileAppender<ILoggingEvent> {

    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private Object openFile;
    private long lookedNs;

    /** Appends to this file, which must be writable. */
    LogfileAppender(final Path path) {
        this(path, System::nanoTime);
    }

    /** For tests, with a clock in nanoseconds. */
    LogfileAppender(final Path path, final LongSupplier clock) {
        this.clock = clock;
        setName("logfile " + path);
        setAppend(true);
        setFile(path.toString());
    }

    @Override
    public void openFile(final String name) throws IOException {
        // Each time, because rotation frees the name.
        TrustedPath.check(Path.of(name));
        super.openFile(name);
        openFile = named();
        lookedNs = clock.getAsLong();
    }

    /** Opens the file of that name again. If this fails, lines are still written to the old file. */
    void reopen() {
        streamWriteLock.lock();
        try {
            openFile(getFile());
        } catch (final IOException refused) {
            addError("cannot open " + getFile() + " again", refused);
        } finally {
            streamWriteLock.unlock();
        }
    }

    @Override
    protected void writeOut(final ILoggingEvent event) throws IOException {
        streamWriteLock.lock();
        try {
            final long nowNs = clock.getAsLong();
            if (nowNs - lookedNs > LOOK_NS) {
                lookedNs = nowNs;
                if (!openFile.equals(named())) {
                    reopen();
                }
            }
            super.writeOut(event);
        } finally {
            streamWriteLock.unlock();
        }
    }

    /** Identifies the file to which the name refers: on Linux by device and inode. */
    private Object named() {
        try {
            final Object key = Files.getAttribute(Path.of(getFile()), "fileKey");
            return key == null ? "" : key;
        } catch (final IOException absent) {
            return "";
        }
    }
}
