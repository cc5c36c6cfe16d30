/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import io.aeron.exceptions.AeronException;
import io.aeron.exceptions.ClientTimeoutException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.aeron.exceptions.DriverTimeoutException;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.InvariantViolation;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.slf4j.Logger;

/**
 * Receives every error of driver and client: counts it, logs at most one a second, and remembers whether driver or
 * client can no longer work.
 */
final class LinkErrorLog implements ErrorHandler {

    private static final Logger LOG = NodeLoggers.get(AeronLinks.class);
    private static final long LINE_INTERVAL_NS = 1_000_000_000L;

    private final LinkCounters counters;
    private long nextLineNs = System.nanoTime();
    private long unsaid;
    private boolean isFatal;
    private Throwable toBeThrown;

    LinkErrorLog(final LinkCounters counters) {
        this.counters = counters;
    }

    @Override
    public synchronized void onError(final Throwable error) {
        counters.increment(LinkCounters.Counter.AERON_ERRORS);
        if (error instanceof VirtualMachineError || error instanceof InvariantViolation) {
            toBeThrown = error;
            return;
        }
        isFatal |= error instanceof ConductorServiceTimeoutException
                || error instanceof DriverTimeoutException
                || error instanceof ClientTimeoutException
                || error instanceof AgentTerminationException;
        final long now = System.nanoTime();
        if (now - nextLineNs < 0) {
            unsaid++;
            return;
        }
        nextLineNs = now + LINE_INTERVAL_NS;
        if (error instanceof AeronException known && known.category() == AeronException.Category.WARN) {
            LOG.info("Aeron: {} ({} similar errors since the last line)", oneLine(error), unsaid);
        } else {
            LOG.warn("Aeron: {} ({} similar errors since the last line)", oneLine(error), unsaid);
        }
        unsaid = 0;
    }

    /** Whether an error was reported after which driver and client no longer work. */
    synchronized boolean isFatal() {
        return isFatal;
    }

    /**
     * Throws the JVM error or broken invariant, if there was one, that stopped an Aeron agent or a frame handler in the
     * middle of a step. Aeron itself only reports such errors and goes on.
     */
    synchronized void rethrow() {
        final Throwable thrown = toBeThrown;
        toBeThrown = null;
        if (thrown instanceof Error ofJvm) {
            throw ofJvm;
        }
        if (thrown instanceof InvariantViolation broken) {
            throw broken;
        }
    }

    private static String oneLine(final Throwable error) {
        return error.toString().replace('\n', ' ').replace('\r', ' ');
    }
}
