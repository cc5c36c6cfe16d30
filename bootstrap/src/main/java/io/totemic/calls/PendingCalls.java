/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.pattern.Patterns;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * The calls that application code has made to one service. Each ends exactly once: with its answer, or with the end of
 * the service. A call counts against the limits until its callbacks begin, which bounds the mailbox of the service and
 * the queue of callbacks too.
 *
 * <p>Safe from any thread.
 */
@InternalApi
public final class PendingCalls {
    /** No more calls are admitted while so many are pending. */
    public static final int CALLS_MAX = 32_768;

    /** Nor while the pending ones have this size. */
    public static final long BYTES_MAX = 16L * 1024 * 1024;

    /** What a call beyond these limits is told. */
    public static final String TOO_MANY = "too many calls are pending on this node, at most " + CALLS_MAX + " calls or "
            + BYTES_MAX + " bytes: wait for earlier ones";

    /** Why a call ends without an answer of the service. */
    public enum Cause {
        /** Not admitted, because too many are pending. */
        FULL,
        /** Not admitted, because the service has ended. */
        ENDED,
        /** The service has ended while the call was pending. */
        INTERRUPTED
    }

    /** Returns or throws what such a call completes with. */
    @FunctionalInterface
    public interface Fallback<T> {
        /** The result, given an explanation for people. */
        T of(Cause cause, String explanation);
    }

    /** One call. The service answers it even if the caller has given up. */
    public final class Call<T> {
        private final Reply<T> reply;
        private final long bytes;
        private final Fallback<T> fallback;

        private Call(final Reply<T> reply, final long bytes, final Fallback<T> fallback) {
            this.reply = reply;
            this.bytes = bytes;
            this.fallback = fallback;
        }

        /** What the caller holds. */
        public Reply<T> reply() {
            return reply;
        }

        /** Completes the reply with what {@code answer} returns or throws, on a thread for callbacks. */
        public void answer(final Supplier<T> answer) {
            answer(answer, () -> {});
        }

        /** The same, with what to do if the caller does not get this answer. */
        public void answer(final Supplier<T> answer, final Runnable ifUnwanted) {
            if (!take(this)) {
                ifUnwanted.run();
                return;
            }
            answers.execute(() -> {
                discount(bytes);
                if (!complete(answer)) {
                    ifUnwanted.run();
                }
            });
        }

        private boolean complete(final Supplier<T> answer) {
            try {
                return reply.deliver(answer.get());
            } catch (final Throwable thrown) {
                // Of a codec too, whatever it is: the caller would wait for ever.
                reply.fail(thrown);
                return false;
            }
        }

        private void interrupt(final String explanation) {
            answer(() -> fallback.of(Cause.INTERRUPTED, explanation));
        }
    }

    private final Set<Call<?>> unanswered = new LinkedHashSet<>();
    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private volatile Executor callbacks = Runnable::run;
    private volatile Executor answers = Runnable::run;
    private volatile String refusal;
    private int count;
    private long pendingBytes;

    /**
     * Sends the first message to the actor of the service, which calls {@link #callBackOn} then, and {@link #stop} at
     * its end. This class does the latter if the actor stops before it has read the message.
     */
    public <M> void connect(final ActorRef<M> actor, final M first, final String ifStopped) {
        try {
            // Despite its name this stops nothing: it is how Pekko lets code that is no actor watch one.
            Patterns.gracefulStop(Adapter.toClassic(actor), FiniteDuration.create(1, TimeUnit.MINUTES), first)
                    .foreach(
                            isStopped -> {
                                stop(ifStopped);
                                return null;
                            },
                            ExecutionContext.parasitic$.MODULE$);
        } catch (final IllegalStateException systemHasTerminated) {
            stop(ifStopped);
        }
    }

    /** Sets the threads that complete replies. */
    public void callBackOn(final Executor executor) {
        callBackOn(executor, executor);
    }

    /** The same, with an executor of their own for answers. */
    public void callBackOn(final Executor executor, final Executor ofAnswers) {
        callbacks = executor;
        answers = ofAnswers;
    }

    /** Runs application code. */
    public void callBack(final Runnable task) {
        callbacks.execute(task);
    }

    /** Admits a call of this size and has it sent, or completes it at once by its fallback. */
    public <T> Reply<T> call(final long bytes, final Fallback<T> fallback, final Consumer<Call<T>> send) {
        return call(new Reply<>(), bytes, fallback, send);
    }

    /** The same, with this reply. */
    public <T> Reply<T> call(
            final Reply<T> reply, final long bytes, final Fallback<T> fallback, final Consumer<Call<T>> send) {
        final Call<T> call = new Call<>(reply, bytes, fallback);
        if (admit(call)) {
            send.accept(call);
        } else if (refusal != null) {
            call.complete(() -> fallback.of(Cause.ENDED, refusal));
        } else {
            call.complete(() -> fallback.of(Cause.FULL, TOO_MANY));
        }
        return call.reply;
    }

    private synchronized boolean admit(final Call<?> call) {
        if (refusal != null || count >= CALLS_MAX || pendingBytes >= BYTES_MAX) {
            return false;
        }
        count++;
        pendingBytes += call.bytes;
        return unanswered.add(call);
    }

    private synchronized boolean take(final Call<?> call) {
        return unanswered.remove(call);
    }

    private synchronized void discount(final long bytes) {
        count--;
        pendingBytes -= bytes;
    }

    /** Admits no more calls. Returns false if that was so already; the first explanation remains. */
    public synchronized boolean refuse(final String explanation) {
        final boolean isFirst = refusal == null;
        refusal = isFirst ? explanation : refusal;
        return isFirst;
    }

    /** Whether no more calls are admitted. */
    public boolean isRefusing() {
        return refusal != null;
    }

    /** The service answers nothing any more. */
    public void stop(final String explanation) {
        final List<Call<?>> left;
        synchronized (this) {
            refuse(explanation);
            left = List.copyOf(unanswered);
        }
        left.forEach(call -> call.interrupt(refusal));
        callbacks.execute(() -> stopped.complete(Done.getInstance()));
    }

    /** Completes after {@link #stop}. */
    public CompletionStage<Done> whenStopped() {
        return stopped.minimalCompletionStage();
    }
}
