/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.everyday;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** What the disk allows: threads that each append to a file of their own, and sync after each append. */
final class BareSyncs {
    private static final int RECORD_BYTES = 128;

    /** As in the files of states, the space exists already, so a sync does not wait for the file system's journal. */
    private static final int FILE_BYTES = 1024 * 1024;

    private BareSyncs() {}

    /** The syncs a second of all files together. */
    static double perSecond(final int files, final double seconds) throws IOException, InterruptedException {
        final ExecutorService threads = Executors.newFixedThreadPool(files);
        try {
            double sum = 0;
            final Callable<Double> one = () -> ofOneFile(seconds);
            for (final Future<Double> rate : threads.invokeAll(Collections.nCopies(files, one))) {
                sum += rate.get();
            }
            return sum;
        } catch (final ExecutionException e) {
            throw new IOException("a temporary file cannot be synced", e.getCause());
        } finally {
            threads.shutdown();
        }
    }

    private static double ofOneFile(final double seconds) throws IOException {
        final Path path = Files.createTempFile("totemic-syncs-", "");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(FILE_BYTES));
            file.force(true);
            final long beganNs = System.nanoTime();
            long syncs = 0;
            while (System.nanoTime() - beganNs < seconds * 1e9) {
                file.write(ByteBuffer.allocate(RECORD_BYTES), syncs++ * RECORD_BYTES % FILE_BYTES);
                file.force(false);
            }
            return syncs * 1e9 / (System.nanoTime() - beganNs);
        } finally {
            Files.delete(path);
        }
    }
}
