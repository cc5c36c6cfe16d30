/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.ways;

import io.totemic.async.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

/** So many callers call one service with values of one size, each one call after the other. */
record Load(Service service, int bytes, int callers) {

    static final int CALLERS_MAX = 32;

    @FunctionalInterface
    interface BlockingCall {
        void make(int caller) throws InterruptedException;
    }

    /** The command for a process with callers. */
    String asCommand(final Way way, final double seconds) {
        return "RUN " + way + " " + service + " " + bytes + " " + callers + " " + Math.round(seconds * 1e3);
    }

    /** Calls a second. {@code loop} lets one caller call until the deadline, and gives the number of its calls. */
    double rate(final Duration time, final BiFunction<Integer, Deadline, CompletableFuture<Long>> loop) {
        final long beganNs = System.nanoTime();
        final Deadline end = Deadline.after(time);
        final List<CompletableFuture<Long>> counts = IntStream.range(0, callers)
                .mapToObj(caller -> loop.apply(caller, end).orTimeout(time.toSeconds() + 60, TimeUnit.SECONDS))
                .toList();
        return counts.stream().mapToLong(CompletableFuture::join).sum() * 1e9 / (System.nanoTime() - beganNs);
    }

    double rateOfThreads(final Duration time, final Executor threads, final BlockingCall call) {
        return rate(time, (caller, end) -> CompletableFuture.supplyAsync(() -> repeat(call, caller, end), threads));
    }

    private static long repeat(final BlockingCall call, final int caller, final Deadline end) {
        long calls = 0;
        try {
            do {
                call.make(caller);
                calls++;
            } while (!end.isOver());
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return calls;
    }
}
