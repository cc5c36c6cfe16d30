/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.async.DaemonThreads;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.Charset;
import java.nio.file.Path;

/** A named pipe. Whatever is written to it is a heartbeat. */
final class HeartbeatPipe {

    /** The environment variable with the path of the pipe. */
    static final String VARIABLE = "TOTEMIC_HEARTBEAT";

    private static final int BUFFER_BYTES = 4096;

    private HeartbeatPipe() {}

    /** Creates the pipe, returns its path, and calls {@code onHeartbeat} on a thread that ends with the process. */
    static Path open(final Path directory, final Runnable onHeartbeat) throws IOException, InterruptedException {
        final Path path = directory.resolve("heartbeat");
        final Process make = new ProcessBuilder("mkfifo", "-m", "600", path.toString())
                .redirectErrorStream(true)
                .start();
        final String complaint = new String(make.getInputStream().readAllBytes(), Charset.defaultCharset());
        if (make.waitFor() != 0) {
            throw new IOException(complaint.strip());
        }
        // Also opened for writing: then it has no end when the last process of the command closes it.
        final RandomAccessFile pipe = new RandomAccessFile(path.toFile(), "rw");
        new DaemonThreads("totemic-heartbeats")
                .newThread(() -> read(pipe, onHeartbeat))
                .start();
        return path;
    }

    private static void read(final RandomAccessFile pipe, final Runnable onHeartbeat) {
        final byte[] buffer = new byte[BUFFER_BYTES];
        try {
            while (pipe.read(buffer) > 0) {
                onHeartbeat.run();
            }
        } catch (final IOException broken) {
            // Without heartbeats, the command counts as unhealthy.
            System.err.println("totemic supervise: heartbeats cannot be read: " + broken);
        }
    }
}
