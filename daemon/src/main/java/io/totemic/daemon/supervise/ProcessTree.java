/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import io.totemic.ipc.linux.Orphans;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The processes of the command and its probe: all descendants of this process, except the guard. Processes that leave
 * their group or session, or whose parent ends, remain in it.
 */
public final class ProcessTree {

    private final Guard guard;

    /** Each of these fetches its exit status itself. */
    private final List<Child> started = new ArrayList<>();

    public ProcessTree(final Guard guard) {
        this.guard = guard;
        Orphans.adopt();
    }

    /** Starts the command so that the guard can find it at any moment. Fails if the guard has acted or ended. */
    public Child startGuarded(final List<byte[]> command, final Caller caller) throws IOException {
        final Child child = add(Child.start(command, caller, Optional.of(guard.openGate())));
        guard.protect(Integer.toString(child.pid()));
        return child;
    }

    /** Starts a script of sh. */
    Child startScript(final String script, final Caller caller) throws IOException {
        return add(Child.start(Caller.encode(List.of("sh", "-c", script, "totemic")), caller, Optional.empty()));
    }

    private Child add(final Child child) {
        started.add(child);
        return child;
    }

    /** The processes that have not ended. Removes those that have from the process table. */
    public List<ProcessHandle> living() {
        started.removeIf(child -> child.status().isDone());
        return ProcessHandle.current()
                .descendants()
                .filter(handle -> handle.pid() != guard.process().pid())
                .filter(handle -> isStarted(handle) || !Orphans.reap(handle.pid()))
                .toList();
    }

    private boolean isStarted(final ProcessHandle handle) {
        return started.stream().anyMatch(child -> child.pid() == handle.pid());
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
