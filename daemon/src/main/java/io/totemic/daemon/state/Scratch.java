/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import io.totemic.files.PrivateFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;

/** What a command has half written. It is deleted in the end, also if a signal ends the process. */
final class Scratch implements AutoCloseable {

    /** A step on the file system. */
    interface Step<T> {
        T run() throws IOException;
    }

    /** The command stops by itself at its next read, unless it waits for the network or for a disk. */
    private static final long STOPS_WITHIN_MS = 1_000;

    private final Thread hook = new Thread(this::onSignal, "totemic-scratch");
    private final CountDownLatch closed = new CountDownLatch(1);
    private final ArrayDeque<Path> temporary = new ArrayDeque<>();
    private final ArrayDeque<Path> directories = new ArrayDeque<>();
    private volatile boolean isInterrupted;

    Scratch() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Makes a temporary file or folder. */
    synchronized Path add(final Step<Path> create) throws IOException {
        check();
        temporary.push(create.run());
        return temporary.getFirst();
    }

    /** Makes a directory with its parents. Those that are new are deleted in the end, if they are empty. */
    synchronized void createDirectories(final Path directory) throws IOException {
        check();
        for (Path each = directory; each != null && Files.notExists(each); each = each.getParent()) {
            directories.addLast(each);
        }
        PrivateFiles.createDirectories(directory);
    }

    /** Runs the step that puts the work in its place, unless a signal has come. A later signal waits for it. */
    synchronized void commit(final Step<?> step) throws IOException {
        check();
        step.run();
    }

    /** Throws if a signal has come. */
    void check() throws InterruptedIOException {
        if (isInterrupted) {
            throw new InterruptedIOException("interrupted, and nothing was changed");
        }
    }

    private void onSignal() {
        isInterrupted = true;
        try {
            if (!closed.await(STOPS_WITHIN_MS, TimeUnit.MILLISECONDS)) {
                delete();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void delete() {
        temporary.forEach(path -> IoUtil.delete(path.toFile(), true));
        // One that has content stays.
        directories.forEach(directory -> directory.toFile().delete());
    }

    @Override
    public void close() {
        delete();
        closed.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException ending) {
            // The hook runs already.
        }
    }
}
