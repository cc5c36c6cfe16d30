/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.async.DaemonThreads;
import io.totemic.ipc.linux.Spawn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A process that leads a group of its own. */
public record Child(int pid, CompletableFuture<Integer> status) {
    private static final List<byte[]> THROUGH_SHELL = Caller.encode(List.of("sh", "-c", "exec \"$@\"", "totemic"));

    static Child start(final List<byte[]> command, final Caller caller, final Optional<Path> gate) throws IOException {
        final int pid = spawn(command, caller, gate);
        final Executor waiter =
                task -> new DaemonThreads("totemic-child").newThread(task).start();
        return new Child(pid, CompletableFuture.supplyAsync(() -> Spawn.awaitStatus(pid), waiter));
    }

    private static int spawn(final List<byte[]> command, final Caller caller, final Optional<Path> gate)
            throws IOException {
        try {
            return Spawn.start(command, caller.inheritance(), gate);
        } catch (final IOException noProgram) {
            // The shell runs a script that lacks "#!". Otherwise it says what is wrong, and ends with 126 or 127.
            final List<byte[]> line = new ArrayList<>(THROUGH_SHELL);
            line.addAll(command);
            return Spawn.start(line, caller.inheritance(), gate);
        }
    }

    /** Sends the signal to the whole group, as a terminal does. */
    public void pass(final PassedSignal signal) {
        if (!status.isDone()) {
            Spawn.signalGroup(pid, signal.number);
        }
    }
}
