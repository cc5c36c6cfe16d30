/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Grant;
import io.totemic.lock.Locks.Attempt;
import io.totemic.lock.Locks.Held;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The semaphores of one node or client. It runs each {@link PermitLine} in steps, one at a time. */
@InternalApi
public final class Semaphores {

    /** A process that waits has a request for each permit, and a client may have 1 024 requests. */
    private static final int PERMITS_MAX = 256;

    /** The scheduler of a node refuses longer times. */
    private static final Duration TIMEOUT_MAX = Duration.ofDays(200);

    record Name(String key, int permits) {
        String keyOf(final int permit) {
            return key + "/permit " + (permit + 1);
        }
    }

    /**
     * What semaphores need of their node or client.
     *
     * @param acquire requests the exclusive lock of a key, with a timeout that may be null
     * @param after runs a short task after a time, and returns what cancels that
     */
    public record Host(
            BiFunction<String, Duration, CompletionStage<Attempt>> acquire,
            Executor callbacks,
            BiFunction<Duration, Runnable, Runnable> after) {}

    private final Host host;

    // Used only by steps.
    private final Map<Name, PermitLine> lines = new HashMap<>();
    private int begun;

    private final Queue<Runnable> steps = new ArrayDeque<>();
    private boolean isStepping;

    public Semaphores(final Host host) {
        this.host = host;
    }

    /** Throws {@code IllegalArgumentException} if no semaphore can have this name or so many permits. */
    public FencedSemaphore open(final String key, final int permits) {
        if (permits < 1 || permits > PERMITS_MAX) {
            throw new IllegalArgumentException(
                    "a semaphore has " + permits + " permits, must have 1 to " + PERMITS_MAX);
        }
        final Name name = new Name(key, permits);
        LockTable.check(key, null);
        LockTable.check(name.keyOf(permits - 1), null);
        return new FencedSemaphore(this, name);
    }

    CompletionStage<Attempt> acquire(final Name name, final Duration timeout) {
        final Grant<Attempt> reply = new Grant<>(dropped -> {
            if (dropped instanceof Held held && held.key().contains(name.key + "/permit ")) {
                held.close();
            }
        });
        final PermitLine.Caller caller = new PermitLine.Caller(reply, timeout == null || !timeout.isZero());
        final Runnable giveUp = () -> step(name, line -> line.onTimeout(caller));
        if (timeout != null && !timeout.isZero() && timeout.compareTo(TIMEOUT_MAX) < 0) {
            caller.cancelTimer = host.after.apply(timeout, giveUp);
        }
        reply.onAbandoned(giveUp);
        step(name, line -> line.add(caller));
        return reply;
    }

    /** Runs a step on this thread, or after the one that is running. No lock is held meanwhile. */
    private void step(final Name name, final Consumer<PermitLine> step) {
        synchronized (steps) {
            steps.add(() -> {
                final PermitLine line = lines.computeIfAbsent(
                        name, absent -> new PermitLine(name, host, begun++, next -> step(name, next)));
                step.accept(line);
                if (line.isIdle()) {
                    lines.remove(name);
                }
            });
            if (isStepping) {
                return;
            }
            isStepping = true;
        }
        for (Runnable next = nextStep(); next != null; next = nextStep()) {
            next.run();
        }
    }

    private Runnable nextStep() {
        synchronized (steps) {
            isStepping = !steps.isEmpty();
            return steps.poll();
        }
    }
}
