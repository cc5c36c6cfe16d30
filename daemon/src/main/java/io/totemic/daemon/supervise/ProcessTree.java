/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.ipc.linux.Orphans;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The processes of the command and its probe: all descendants of this process, except the guard. Processes that leave
 * their group or session, or whose parent ends, remain in it.
 */
public final class ProcessTree {

    private final Process guard;

    /** Started by the JVM, which fetches their exit status itself. */
    private final List<Process> started = new ArrayList<>();

    public ProcessTree(final Process guard) {
        this.guard = guard;
        Orphans.adopt();
    }

    /** Starts a process in a group and session of its own, which the guard knows before {@code command} runs. */
    Process startGuarded(final Guard by, final ProcessBuilder builder, final List<String> command) throws IOException {
        final Process process = start(builder, "read -r go && exec \"$@\" </dev/null", command);
        by.protect(Long.toString(process.pid()));
        process.getOutputStream().write('\n');
        process.getOutputStream().close();
        return process;
    }

    /** Starts a process that runs a script of sh. */
    public Process start(final ProcessBuilder builder, final String script, final List<String> arguments)
            throws IOException {
        final List<String> line = new ArrayList<>(List.of("setsid", "sh", "-c", script, "totemic"));
        line.addAll(arguments);
        final Process process = builder.command(line).start();
        started.add(process);
        return process;
    }

    /** The processes that have not ended. Removes those that have from the process table. */
    public List<ProcessHandle> living() {
        started.removeIf(process -> !process.isAlive());
        return ProcessHandle.current()
                .descendants()
                .filter(handle -> handle.pid() != guard.pid())
                .filter(handle -> isStarted(handle) || !Orphans.reap(handle.pid()))
                .toList();
    }

    private boolean isStarted(final ProcessHandle handle) {
        return started.stream().anyMatch(process -> process.pid() == handle.pid());
    }

    /** Sends SIGTERM to all. */
    public void warn() {
        living().forEach(ProcessHandle::destroy);
    }

    /** Sends SIGKILL to all. */
    public void kill() {
        living().forEach(ProcessHandle::destroyForcibly);
    }
}
