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
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;

/**
 * Makes the handshakes of TLS on threads of their own, and on at most half of the processors. So a crowd that arrives
 * waits in line, while the ring and the admitted clients go on. Safe from any thread.
 */
@InternalApi
public final class Handshakes {
    private static final Logger LOG = NodeLoggers.get("totemic.CLIENT");
    private static final int LINES_A_MINUTE_MAX = 10;
    private static final int REASON_CHARS_MAX = 200;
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

    /** Counts and logs the handshake of one connection. A bare check of the port has none. Part of the loop. */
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

    private final Supplier<SSLEngine> engines;
    private final ServiceMeter meter;
    private final LogLimit lines = new LogLimit(LINES_A_MINUTE_MAX, System::nanoTime);
    private final AtomicLong lastTurn = new AtomicLong();

    /** Each connection has at most one turn in the line. The threads end by themselves. */
    private final ThreadPoolExecutor line;

    /** {@code engines} makes the engine for one connection. */
    public Handshakes(final Supplier<SSLEngine> engines, final ServiceMeter meter) {
        this.engines = engines;
        this.meter = meter;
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

    /** Reads files. */
    SSLEngine engine() {
        return engines.get();
    }

    /** A place at the end of the line, above zero. */
    long nextTicket() {
        return lastTurn.incrementAndGet();
    }

    Attempt attemptOf(final InetAddress peer) {
        return new Attempt(Shown.address(peer));
    }

    /** Returns what takes the step out of the line, if it still waits there. */
    Runnable inTurn(final boolean isNew, final long ticket, final Runnable step) {
        final Turn turn = new Turn(isNew, ticket, step);
        if (!ThreadShortage.attempt("handshakes of TLS", () -> line.execute(turn))
                && !line.getQueue().contains(turn)) {
            // It waits for the thread of another handshake, or until its connection ends.
            line.getQueue().add(turn);
        }
        return () -> line.remove(turn);
    }
}
