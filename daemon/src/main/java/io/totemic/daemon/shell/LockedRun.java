/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.async.Deadline;
import io.totemic.daemon.supervise.Caller;
import io.totemic.daemon.supervise.Child;
import io.totemic.daemon.supervise.Guard;
import io.totemic.daemon.supervise.PassedSignal;
import io.totemic.daemon.supervise.ProcessTree;
import io.totemic.lock.Locks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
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
    private final Caller caller = Caller.read();
    private final List<byte[]> command;
    private final CompletableFuture<Void> askedToEnd = new CompletableFuture<>();

    /** Null until the command has begun. */
    private Child child;

    /** Until the command begins, a signal ends this process, as it would end {@code flock}. */
    LockedRun(final Guard guard, final List<String> command) throws IOException {
        this.guard = guard;
        this.command = Caller.bytesOf(command);
        tree = new ProcessTree(guard);
        Stream.of(PassedSignal.values()).forEach(signal -> signal.watch(caller, this::onSignal));
    }

    private synchronized void onSignal(final PassedSignal signal) {
        if (child == null) {
            signal.actAsDefault();
            return;
        }
        if (signal.asksToEnd()) {
            askedToEnd.complete(null);
        }
        child.pass(signal);
    }

    /** The status of the command, once all its processes have ended; empty if they had to be stopped. */
    OptionalInt run(final Locks.Held lock, final Duration grace) throws IOException, InterruptedException {
        final Future<?> suspended = lock.whenSuspended().toCompletableFuture();
        final Supplier<Duration> lease = () -> suspended.isDone() ? Duration.ZERO : lock.remaining();
        try {
            final Optional<Child> started = start(lock, lease);
            return started.isPresent() && awaitEnd(started.get(), lease) && endLeftovers(lease, grace) && guard.end()
                    ? OptionalInt.of(started.get().status().join())
                    : OptionalInt.empty();
        } finally {
            stop();
        }
    }

    /** Waits until the deadline, unless a signal has asked this process or the command to end. */
    void linger(final Deadline until) throws InterruptedException {
        until.await(askedToEnd);
    }

    /** False if a process cannot be killed, such as one of another user. */
    boolean isGone() {
        return tree.living().isEmpty();
    }

    /** Empty if the lease has ended first. */
    private synchronized Optional<Child> start(final Locks.Held lock, final Supplier<Duration> lease)
            throws IOException {
        final Caller holder = caller.with("TOTEMIC_FENCING_TOKEN", lock.token().toSortableString())
                .with(guard.mark(), "1");
        if (!guard.renew(lease, LOSS_GRACE)) {
            return Optional.empty();
        }
        try {
            child = tree.startGuarded(command, holder);
        } catch (final IOException unstarted) {
            if (guard.renew(lease, LOSS_GRACE)) {
                throw unstarted;
            }
        }
        return Optional.ofNullable(child);
    }

    private boolean awaitEnd(final Child started, final Supplier<Duration> lease)
            throws IOException, InterruptedException {
        Deadline reaping = Deadline.after(REAP_INTERVAL);
        while (guard.renew(lease, LOSS_GRACE)) {
            if (Deadline.after(Duration.ofMillis(LOOK_MS)).await(started.status())) {
                return true;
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
