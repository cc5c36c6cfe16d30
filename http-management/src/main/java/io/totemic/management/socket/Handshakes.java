/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.threads.ThreadShortage;
import java.util.Comparator;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Makes the handshakes of TLS on threads of their own, and on at most half of the processors. So a crowd that arrives
 * waits in line, while the ring and the admitted clients go on. Safe from any thread.
 */
@InternalApi
public final class Handshakes {
    private static final long IDLE_S = 10;

    /** A handshake that is half done comes before a new one, or under load none would end in time. */
    private record Turn(boolean isNew, long number, Runnable step) implements Runnable {
        private static final Comparator<Turn> ORDER =
                Comparator.comparing(Turn::isNew).thenComparingLong(Turn::number);

        @Override
        public void run() {
            step.run();
        }
    }

    private final Supplier<SSLEngine> engines;
    private final AtomicLong lastTurn = new AtomicLong();

    /** Each connection has at most one turn in the line. The threads end by themselves. */
    private final ThreadPoolExecutor line;

    /** {@code engines} makes the engine for one connection. */
    public Handshakes(final Supplier<SSLEngine> engines) {
        this.engines = engines;
        final int threads = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        line = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_S,
                TimeUnit.SECONDS,
                new PriorityBlockingQueue<>(1, Comparator.comparing(Turn.class::cast, Turn.ORDER)),
                new DaemonThreads("totemic-http-handshakes"));
        line.allowCoreThreadTimeOut(true);
    }

    Tls begin() {
        return new Tls(engines);
    }

    /** Returns what takes the step out of the line, if it still waits there. */
    Runnable inTurn(final boolean isNew, final Runnable step) {
        final Turn turn = new Turn(isNew, lastTurn.incrementAndGet(), step);
        if (!ThreadShortage.attempt("handshakes of TLS", () -> line.execute(turn))
                && !line.getQueue().contains(turn)) {
            // It waits for the thread of another handshake, or until its connection ends.
            line.getQueue().add(turn);
        }
        return () -> line.remove(turn);
    }
}
