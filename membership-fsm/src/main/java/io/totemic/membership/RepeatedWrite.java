/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;

/**
 * Brings the latest content of one file to the disk, and tries again until that works. At most one write is under way,
 * so a hung disk takes one thread, and no lock is held meanwhile. Safe from any thread.
 */
public final class RepeatedWrite {
    /** Writes the file. */
    @FunctionalInterface
    public interface Write {
        /** Blocks until the content is on disk. */
        void run() throws IOException;
    }

    private final String path;
    private final WriteExecutors executors;
    private final Logger log;

    // Guarded by this.
    private Write waiting;
    private boolean isRunning;
    private boolean isRetryDue;

    /** Used by one write after the other. */
    private volatile boolean hasFailed;

    /** The writes of the file at this path; {@code log} is told when they begin to fail, and when they work again. */
    public RepeatedWrite(final String path, final WriteExecutors executors, final Logger log) {
        this.path = path;
        this.executors = executors;
        this.log = log;
    }

    /** Has {@code write} run, instead of any earlier one that has not begun or has failed. Never blocks. */
    public void submit(final Write write) {
        synchronized (this) {
            waiting = write;
            if (isRunning) {
                return;
            }
            isRunning = true;
        }
        executors.now().execute(this::runWaiting);
    }

    private void runWaiting() {
        final Write write;
        synchronized (this) {
            write = waiting;
            waiting = null;
        }
        final boolean isWritten = attempt(write);
        final boolean hasNext;
        final boolean needsRetry;
        synchronized (this) {
            hasNext = waiting != null;
            isRunning = hasNext;
            needsRetry = !hasNext && !isWritten && !isRetryDue;
            isRetryDue |= needsRetry;
            waiting = hasNext || isWritten ? waiting : write;
        }
        if (hasNext) {
            executors.now().execute(this::runWaiting);
        } else if (needsRetry) {
            executors.later().execute(this::retry);
        }
    }

    private void retry() {
        synchronized (this) {
            isRetryDue = false;
            if (isRunning || waiting == null) {
                return;
            }
            isRunning = true;
        }
        runWaiting();
    }

    private boolean attempt(final Write write) {
        try {
            write.run();
        } catch (final IOException failure) {
            return failed(failure);
        } catch (final UncheckedIOException failure) {
            return failed(failure.getCause());
        }
        if (hasFailed) {
            hasFailed = false;
            log.info("{} has been written after all", path);
        }
        return true;
    }

    private boolean failed(final IOException failure) {
        if (!hasFailed) {
            hasFailed = true;
            log.error("{}. The node tries again every second", new StateFileException(path, failure).getMessage());
        }
        return false;
    }
}
