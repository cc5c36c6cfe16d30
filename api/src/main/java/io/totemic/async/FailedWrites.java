/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.async;

import io.totemic.annotation.InternalApi;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Shown;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;

/**
 * Sees to it that no write to one state fails unnoticed in a future. It logs the failure, and counts the write among
 * those of its owners and of the calling thread. Safe from any thread.
 */
@InternalApi
public final class FailedWrites {
    private static final Logger WRITE = NodeLoggers.get("totemic.WRITE");
    private static final long LINES_APART_NS = TimeUnit.SECONDS.toNanos(10);

    private final String state;
    private final LongSupplier clock;
    private final List<CalledWrites> owners;
    private long nextLineNs;
    private long leftOut;

    /** For example, for the kind "queue" and the name "mails". */
    public FailedWrites(final String kind, final String name, final CalledWrites... owners) {
        this(kind, name, System::nanoTime, owners);
    }

    FailedWrites(final String kind, final String name, final LongSupplier clock, final CalledWrites... owners) {
        this.owners = List.of(owners);
        state = kind + " " + Shown.text(name);
        this.clock = clock;
        nextLineNs = clock.getAsLong();
    }

    /** Call this on the thread that has called the write. The caller can give up the result as it could the write. */
    public <T> CompletionStage<T> watch(final CompletionStage<T> write) {
        final List<CalledWrites.Write> counted = new ArrayList<>(owners.size() + 1);
        owners.forEach(owner -> count(owner, counted));
        count(CalledWrites.ofThread(), counted);
        final Reply<T> reply = write instanceof Reply<T> same ? same : replyOf(write);
        final Onlooker.Write onlooker = Onlooker.current().onWrite(state);
        reply.discountDependant();
        final var _ = reply.whenComplete((result, thrown) -> {
            final Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
            final Throwable failure = cause instanceof CancellationException ? null : cause;
            if (failure != null) {
                onlooker.onFailed(failure);
                log(failure);
            }
            counted.forEach(each -> each.onOver(failure));
        });
        reply.onRead(() -> {
            onlooker.onRead();
            counted.forEach(CalledWrites.Write::onRead);
        });
        return reply;
    }

    private static void count(final CalledWrites owner, final List<CalledWrites.Write> counted) {
        final CalledWrites.Write write = owner == null ? null : owner.add();
        if (write != null) {
            counted.add(write);
        }
    }

    private static <T> Reply<T> replyOf(final CompletionStage<T> write) {
        final Reply<T> reply = new Reply<>();
        write.whenComplete((result, failure) -> {
            if (failure == null) {
                reply.deliver(result);
            } else {
                reply.fail(failure);
            }
        });
        return reply;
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
