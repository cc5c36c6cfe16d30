/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.async.Deadline;
import io.totemic.client.HeldLock;
import io.totemic.daemon.process.HangupSignal;
import io.totemic.daemon.supervise.Guard;
import io.totemic.daemon.supervise.ProcessTree;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs a command for as long as a lock is held. Prints nothing, because a full pipe must not delay a kill. */
final class LockedRun {
    /** Between SIGTERM and SIGKILL after a loss. A successor may begin about a second after the end of the lease. */
    private static final Duration LOSS_GRACE = Duration.ofMillis(300);

    private static final long LOOK_MS = 50;
    private static final Duration REAP_INTERVAL = Duration.ofSeconds(5);
    private static final Duration KILLED_WITHIN = Duration.ofSeconds(5);

    private final Guard guard;
    private final ProcessTree tree;
    private final Set<String> signals = ConcurrentHashMap.newKeySet();

    LockedRun(final Guard guard) {
        this.guard = guard;
        tree = new ProcessTree(guard.process());
    }

    /** The status of the command, once all its processes have ended; empty if they had to be stopped. */
    OptionalInt run(final HeldLock lock, final List<String> command, final Duration grace)
            throws IOException, InterruptedException {
        Stream.of("HUP", "INT", "TERM").forEach(name -> HangupSignal.watch(name, () -> signals.add(name)));
        final Future<?> suspended = lock.whenSuspended().toCompletableFuture();
        final Supplier<Duration> lease = () -> suspended.isDone() ? Duration.ZERO : lock.remaining();
        try {
            if (!guard.renew(lease, LOSS_GRACE)) {
                return OptionalInt.empty();
            }
            final Process process = start(lock, command);
            return awaitEnd(process, lease) && endLeftovers(lease, grace) && guard.end()
                    ? OptionalInt.of(process.exitValue())
                    : OptionalInt.empty();
        } finally {
            stop();
        }
    }

    /** False if a process cannot be killed, such as one of another user. */
    boolean isGone() {
        return tree.living().isEmpty();
    }

    private Process start(final HeldLock lock, final List<String> command) throws IOException {
        final ProcessBuilder builder = new ProcessBuilder().inheritIO();
        builder.environment().put("TOTEMIC_FENCING_TOKEN", lock.token().toSortableString());
        builder.environment().put(guard.mark(), "1");
        final List<String> arguments = new ArrayList<>(command);
        arguments.add(0, guard.directory().toString());
        return tree.start(builder, Guard.GATE, arguments);
    }

    private boolean awaitEnd(final Process process, final Supplier<Duration> lease)
            throws IOException, InterruptedException {
        Deadline reaping = Deadline.after(REAP_INTERVAL);
        while (guard.renew(lease, LOSS_GRACE)) {
            if (process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
                return true;
            }
            for (final String name : List.copyOf(signals)) {
                signals.remove(name);
                guard.signal(name, process.pid());
            }
            if (reaping.isOver()) {
                tree.living();
                reaping = Deadline.after(REAP_INTERVAL);
            }
        }
        return false;
    }

    /** The lock stays held for a process that cannot be killed. */
    private boolean endLeftovers(final Supplier<Duration> lease, final Duration grace)
            throws IOException, InterruptedException {
        final Deadline patience = Deadline.after(grace);
        tree.warn();
        while (guard.renew(lease, LOSS_GRACE)) {
            if (isGone()) {
                return true;
            }
            if (patience.isOver()) {
                tree.kill();
            }
            Thread.sleep(LOOK_MS);
        }
        return false;
    }

    private void stop() throws InterruptedException {
        final Deadline patience = Deadline.after(LOSS_GRACE);
        final Deadline limit = Deadline.after(KILLED_WITHIN);
        tree.warn();
        while (!isGone() && !limit.isOver()) {
            Thread.sleep(LOOK_MS);
            if (patience.isOver()) {
                tree.kill();
            }
        }
    }
}
