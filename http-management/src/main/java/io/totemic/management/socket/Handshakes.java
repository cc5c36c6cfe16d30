/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management.socket;

import io.totemic.annotation.InternalApi;
import io.totemic.async.DaemonThreads;
import io.totemic.journal.ServiceMeter;
import io.totemic.log.LogLimit;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import io.totemic.threads.ThreadShortage;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/**
 * Makes the handshakes of TLS on threads of their own, and on at most half of the processors. A step keeps its place
 * there until the loop has taken its result, so a loop that is behind admits newcomers more slowly. A crowd that
 * arrives thus waits in line, while the ring and the admitted clients go on. Part of the loop.
 */
@InternalApi
public final class Handshakes {
    private static final Logger LOG = NodeLoggers.get("totemic.CLIENT");
    private static final int LINES_A_MINUTE_MAX = 10;
    private static final int REASON_CHARS_MAX = 200;
    private static final long IDLE_S = 10;

    /** With a second step at hand, a thread does not wait for a loop that keeps up. */
    private static final int PLACES_OF_A_THREAD = 2;

    /** A handshake that is half done comes before a new one, or under load none would end in time. */
    private record Turn(boolean isNew, long number, Runnable step) {
        private static final Comparator<Turn> ORDER =
                Comparator.comparing(Turn::isNew).thenComparingLong(Turn::number);
    }

    /** Counts and logs the handshake of one connection. A bare check of the port has none. */
    final class Attempt {
        private final String peer;
        private boolean isUnderWay;
        private long beganNs;

        private Attempt(final String peer) {
            this.peer = peer;
        }

        /** The first bytes of the handshake have come. */
        void onBytes() {
            beganNs = System.nanoTime();
            isUnderWay = true;
        }

        void onFailed(final Throwable why) {
            // Any other exception may be a fault of this node, and needs its stack.
            final Throwable stack = why instanceof SSLException ? null : why;
            end(ServiceMeter.Handshake.FAILED);
            lines.admit("The handshake of TLS with " + peer + " has failed: "
                            + Shown.text(Shown.beginning(String.valueOf(why.getMessage()), REASON_CHARS_MAX)))
                    .ifPresent(line -> LOG.warn(line, stack));
        }

        void onOverdue() {
            end(ServiceMeter.Handshake.OVERDUE);
            lines.admit("The handshake of TLS with " + peer + " was given up, because it has waited too long for its"
                            + " turn: too many clients connect at once for the processors of this node")
                    .ifPresent(LOG::warn);
        }

        /** The connection is closed. Some clients that refuse the certificate leave without an alert. */
        void onClosed(final boolean wasTurnOfClient) {
            if (isUnderWay && wasTurnOfClient) {
                lines.admit("The handshake of TLS with " + peer
                                + " has failed: the client has not completed it, perhaps"
                                + " because it does not trust the certificate")
                        .ifPresent(LOG::warn);
            }
            end(ServiceMeter.Handshake.ABANDONED);
        }

        /** Only the first outcome counts. */
        void end(final ServiceMeter.Handshake outcome) {
            if (isUnderWay) {
                isUnderWay = false;
                meter.onHandshake(outcome, System.nanoTime() - beganNs);
            }
        }
    }

    private final Executor loop;
    private final Supplier<SSLEngine> engines;
    private final ServiceMeter meter;
    private final LogLimit lines = new LogLimit(LINES_A_MINUTE_MAX, System::nanoTime);

    /** Each connection has at most one turn in the line. */
    private final Queue<Turn> line = new PriorityQueue<>(Turn.ORDER);

    /** They end by themselves. */
    private final ThreadPoolExecutor threads;

    private long lastTicket;
    private int freePlaces;

    /** {@code engines} makes the engine for one connection. */
    public Handshakes(final Executor loop, final Supplier<SSLEngine> engines, final ServiceMeter meter) {
        this.loop = loop;
        this.engines = engines;
        this.meter = meter;
        final int count = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);
        freePlaces = PLACES_OF_A_THREAD * count;
        threads = new ThreadPoolExecutor(
                count,
                count,
                IDLE_S,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DaemonThreads("totemic-http-handshakes"));
        threads.allowCoreThreadTimeOut(true);
    }

    /** Reads files. Safe from any thread. */
    SSLEngine engine() {
        return engines.get();
    }

    /** A place at the end of the line, above zero. */
    long nextTicket() {
        return ++lastTicket;
    }

    Attempt attemptOf(final InetAddress peer) {
        return new Attempt(Shown.address(peer));
    }

    /** Returns what takes the step out of the line, if it still waits there. */
    Runnable inTurn(final boolean isNew, final long ticket, final Runnable step) {
        final Turn turn = new Turn(isNew, ticket, step);
        line.add(turn);
        advance();
        return () -> line.remove(turn);
    }

    private void advance() {
        while (freePlaces > 0 && !line.isEmpty() && tryToRun(line.element().step())) {
            line.remove();
            freePlaces--;
        }
    }

    /** Without a thread, the step waits for the attempt of another handshake, or until its connection ends. */
    private boolean tryToRun(final Runnable step) {
        final Runnable task = () -> {
            try {
                step.run();
            } finally {
                loop.execute(() -> {
                    freePlaces++;
                    advance();
                });
            }
        };
        return ThreadShortage.attempt("handshakes of TLS", () -> threads.execute(task))
                || threads.getQueue().contains(task);
    }
}
