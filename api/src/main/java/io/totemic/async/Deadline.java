/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The moment at which a thread stops waiting. All steps of a blocking call share one. */
@InternalApi
public final class Deadline {
    /** For a call without a timeout. */
    public static final Deadline NEVER = new Deadline(0, Long.MAX_VALUE);

    private final long beganNs;
    private final long lengthNs;

    private Deadline(final long beganNs, final long lengthNs) {
        this.beganNs = beganNs;
        this.lengthNs = lengthNs;
    }

    /** So long from now. A timeout of centuries never ends. */
    public static Deadline after(final Duration timeout) {
        return new Deadline(System.nanoTime(), Math.max(0, TimeUnit.NANOSECONDS.convert(timeout)));
    }

    /** The time that is left; never negative. */
    public Duration left() {
        return Duration.ofNanos(leftNs());
    }

    /** Whether no time is left. */
    public boolean isOver() {
        return leftNs() == 0;
    }

    private long leftNs() {
        return lengthNs == Long.MAX_VALUE ? lengthNs : Math.max(0, lengthNs - (System.nanoTime() - beganNs));
    }

    /** Waits until the future is complete, in whatever way. Returns false if the time is over first. */
    public boolean await(final Future<?> future) throws InterruptedException {
        try {
            if (lengthNs == Long.MAX_VALUE) {
                future.get();
            } else {
                future.get(leftNs(), TimeUnit.NANOSECONDS);
            }
            return true;
        } catch (final CancellationException | ExecutionException | TimeoutException e) {
            return future.isDone();
        }
    }

    /** The same, but an interrupt does not end the wait. The thread is still interrupted afterwards. */
    public boolean awaitUninterruptibly(final Future<?> future) {
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return await(future);
                } catch (final InterruptedException e) {
                    isInterrupted = true;
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns the argument.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public static Duration checked(final Duration patience) {
        if (Objects.requireNonNull(patience, "patience").isNegative()) {
            throw new IllegalArgumentException("patience is " + patience + ", must not be negative");
        }
        return patience;
    }
}
