/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Logs the writes to one state that fail in a future, because nothing tells whether anybody reads that future. Safe
 * from any thread.
 */
@InternalApi
public final class FailedWrites {
    private static final Logger WRITE = NodeLoggers.get("totemic.WRITE");
    private static final long LINES_APART_NS = TimeUnit.SECONDS.toNanos(10);

    private final String state;
    private final LongSupplier clock;
    private long nextLineNs;
    private long leftOut;

    /** For example, for the kind "queue" and the name "mails". */
    public FailedWrites(final String kind, final String name) {
        this(kind, name, System::nanoTime);
    }

    FailedWrites(final String kind, final String name, final LongSupplier clock) {
        state = kind + " " + Shown.text(name);
        this.clock = clock;
        nextLineNs = clock.getAsLong();
    }

    /** Returns its argument, which the caller can give up as before. */
    public <T> CompletionStage<T> watch(final CompletionStage<T> write) {
        if (write instanceof Reply<T> reply) {
            reply.discountDependant();
        }
        write.whenComplete((result, failure) -> {
            final Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (cause != null && !(cause instanceof CancellationException)) {
                log(cause);
            }
        });
        return write;
    }

    private void log(final Throwable failure) {
        final long earlier;
        synchronized (this) {
            final long nowNs = clock.getAsLong();
            if (nowNs - nextLineNs < 0) {
                leftOut++;
                return;
            }
            nextLineNs = nowNs + LINES_APART_NS;
            earlier = leftOut;
            leftOut = 0;
        }
        WRITE.warn(
                "A write to {} has failed{}: {}",
                state,
                earlier == 0 ? "" : ", as have " + earlier + " others since the last such line",
                Shown.text(failure.toString()));
    }
}
