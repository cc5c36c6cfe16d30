/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.calls;

import io.totemic.annotation.InternalApi;
import io.totemic.async.Deadline;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.memory.CallPool;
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
 * <p>A blocking call is one whose thread waits for the answer. It depends on no thread for callbacks: the service
 * completes its reply itself, and callbacks that have not begun take none of its room. While there is no room, it waits
 * in line and holds no monitor.
 *
 * <p>Safe from any thread.
 */
@InternalApi
public final class PendingCalls {
    /** No more calls are admitted while so many are pending. */
    public static final int CALLS_MAX = 32_768;

    /** Nor while the pending ones have this size. */
    public static final long BYTES_MAX = 16L * 1024 * 1024;

    /** A call that was admitted may always grow to this size. So many of them fit into the limit. */
    private static final long SMALL_BYTES = BYTES_MAX / CALLS_MAX;

    /** What a call beyond these limits is told. */
    public static final String TOO_MANY = "too many calls are pending on this node, at most " + CALLS_MAX + " calls or "
            + BYTES_MAX + " bytes: wait for earlier ones";

    /** What a blocking call is told that has waited for room in vain. */
    public static final String NO_ROOM = "too many calls were pending on this node until the timeout, at most "
            + CALLS_MAX + " calls or " + BYTES_MAX + " bytes: use fewer threads or a longer timeout";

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

    /** What a call fails with that the actor has not answered; {@code ifInterrupted} if it stopped meanwhile. */
    public static <T> Fallback<T> notDone(final Reason ifInterrupted) {
        return (cause, explanation) -> {
            throw new NotDoneException(
                    switch (cause) {
                        case FULL -> Reason.NOT_READY;
                        case ENDED -> Reason.REFUSED;
                        case INTERRUPTED -> ifInterrupted;
                    },
                    explanation);
        };
    }

    /** One call. The service answers it even if the caller has given up. */
    public final class Call<T> {
        private final Reply<T> reply;
        private long bytes;
        private final Fallback<T> fallback;

        /** Where the call is counted beside those of other services; null if it is not. */
        private CallPool countedIn;

        private PendingWrite write = PendingWrite.UNGUARDED;

        /** Completes when a blocking call has left the line; null for other calls. */
        private final CompletableFuture<Boolean> isAdmitted;

        private Call(final Reply<T> reply, final long bytes, final Fallback<T> fallback, final boolean isBlocking) {
            isAdmitted = isBlocking ? new CompletableFuture<>() : null;
            this.reply = reply;
            this.bytes = bytes;
            this.fallback = fallback;
        }

        /** What the caller holds. */
        public Reply<T> reply() {
            return reply;
        }

        /** The call now waits in a replicated state, where the budget counts it instead of the shared pool. */
        public void onReplicated() {
            leavePool(this);
        }

        /**
         * The call has this size now, because its function has run.
         *
         * @throws NotDoneException if it is large, and a new call would not be admitted either
         */
        public void resize(final long newBytes) {
            PendingCalls.this.resize(this, newBytes);
        }

        /** Whether a thread waits for the reply, which then has no callbacks of the application. */
        public boolean isBlocking() {
            return isAdmitted != null;
        }

        /**
         * Completes the reply with what {@code answer} returns or throws. That runs on a thread for callbacks, or for
         * a blocking call at once.
         */
        public void answer(final Supplier<T> answer) {
            answer(answer, () -> {});
        }

        /** The same, with what to do if the caller does not get this answer. */
        public void answer(final Supplier<T> answer, final Runnable ifUnwanted) {
            write.end();
            if (!take(this)) {
                ifUnwanted.run();
                return;
            }
            (isBlocking() ? DIRECTLY : answers).execute(() -> {
                discount(this);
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

    private static final Executor DIRECTLY = Runnable::run;

    private final Set<Call<?>> unanswered = new LinkedHashSet<>();

    /** The blocking calls that wait for room, oldest first. Each has a thread, which bounds their number. */
    private final Set<Call<?>> line = new LinkedHashSet<>();

    private final CompletableFuture<Done> stopped = new CompletableFuture<>();
    private volatile Executor callbacks = DIRECTLY;
    private volatile Executor answers = DIRECTLY;
    private volatile ServiceEnd refusal;
    private CallPool pool = CallPool.unlimited();

    /** Null unless somebody waits for the last answer. */
    private Runnable onAnswered;

    private int count;
    private long pendingBytes;
    private long unansweredBytes;

    /**
     * Sends the first message to the actor of the service, which calls {@link #callBackOn} then, and {@link #stop} at
     * its end. This class does the latter if the actor stops before it has read the message.
     */
    public <M> void connect(final ActorRef<M> actor, final M first, final ServiceEnd ifStopped) {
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

    /** Later calls also count against this pool, as those of other services do. */
    public synchronized void shareMemory(final CallPool shared) {
        pool = shared;
    }

    /** Runs application code. */
    public void callBack(final Runnable task) {
        callbacks.execute(task);
    }

    /** Admits a call of this size and has it sent, or completes it at once by its fallback. */
    public <T> Reply<T> call(final long bytes, final Fallback<T> fallback, final Consumer<Call<T>> send) {
        return call(new Reply<>(), bytes, fallback, send);
    }

    /** The same for a write, which ends with the answer of the service, however late its callbacks run. */
    public <T> Reply<T> write(final PendingWrite write, final long bytes, final Consumer<Call<T>> send) {
        final Call<T> call = new Call<>(new Reply<>(), bytes, notDone(Reason.UNKNOWN), false);
        call.write = write;
        return sendIf(admit(call), call, send);
    }

    /** Like {@link #call(long, Fallback, Consumer)}, with this reply. */
    public <T> Reply<T> call(
            final Reply<T> reply, final long bytes, final Fallback<T> fallback, final Consumer<Call<T>> send) {
        final Call<T> call = new Call<>(reply, bytes, fallback, false);
        return sendIf(admit(call), call, send);
    }

    /**
     * Like {@link #call}, for a thread that goes on to wait for the reply. Waits for room until the deadline, after
     * those that came earlier, and then runs {@code send}. Attach no code of the application to the reply.
     *
     * @throws InterruptedException if the thread is interrupted while it waits for room; nothing was sent then
     */
    public <T> Reply<T> callBlocking(
            final long bytes, final Deadline deadline, final Fallback<T> fallback, final Consumer<Call<T>> send)
            throws InterruptedException {
        return callBlocking(new Call<>(Reply.awaited(), bytes, fallback, true), deadline, send);
    }

    /** The same for a write, which ends with the answer of the service. */
    public <T> Reply<T> writeBlocking(
            final PendingWrite write, final long bytes, final Deadline deadline, final Consumer<Call<T>> send)
            throws InterruptedException {
        final Call<T> call = new Call<>(Reply.awaited(), bytes, notDone(Reason.UNKNOWN), true);
        call.write = write;
        return callBlocking(call, deadline, send);
    }

    private <T> Reply<T> callBlocking(final Call<T> call, final Deadline deadline, final Consumer<Call<T>> send)
            throws InterruptedException {
        if (!admitOrQueue(call)) {
            try {
                deadline.await(call.isAdmitted);
            } catch (final InterruptedException e) {
                if (leaveLine(call)) {
                    // Gives the room back that it has just received.
                    call.answer(() -> null);
                }
                call.write.end();
                throw e;
            }
            return sendIf(leaveLine(call), call, send);
        }
        return sendIf(true, call, send);
    }

    /**
     * Like {@link #callBlocking}, but beyond the limits, which the number of threads replaces. For calls that may wait
     * for other callers: if those had to wait for room, each would wait for the other.
     */
    public <T> Reply<T> callBlockingWithoutLimit(final Fallback<T> fallback, final Consumer<Call<T>> send) {
        final Call<T> call = new Call<>(Reply.awaited(), 0, fallback, true);
        return sendIf(admitWithoutLimit(call), call, send);
    }

    private synchronized boolean admitWithoutLimit(final Call<?> call) {
        if (refusal == null) {
            count(call);
        }
        return refusal == null;
    }

    private <T> Reply<T> sendIf(final boolean isAdmitted, final Call<T> call, final Consumer<Call<T>> send) {
        if (isAdmitted) {
            send.accept(call);
            return call.reply;
        }
        call.write.end();
        if (refusal != null) {
            call.complete(() -> call.fallback.of(Cause.ENDED, refusal.explanation()));
        } else {
            call.complete(() -> call.fallback.of(Cause.FULL, call.isBlocking() ? NO_ROOM : whyFull()));
        }
        return call.reply;
    }

    private synchronized boolean admit(final Call<?> call) {
        final boolean hasRoom = call.isBlocking()
                ? hasRoomForBlocking()
                : isWithinLimits() && pool.hasRoom(count + 1, pendingBytes + call.bytes);
        if (refusal != null || !hasRoom || !line.isEmpty()) {
            return false;
        }
        count(call);
        return true;
    }

    private synchronized void resize(final Call<?> call, final long bytes) {
        if (!unanswered.contains(call)) {
            return;
        }
        setBytes(call, 0);
        if (bytes > SMALL_BYTES && (pendingBytes >= BYTES_MAX || !pool.hasRoom(count, pendingBytes + bytes))) {
            throw new NotDoneException(Reason.NOT_READY, whyFull());
        }
        setBytes(call, bytes);
    }

    private void setBytes(final Call<?> call, final long bytes) {
        pendingBytes += bytes - call.bytes;
        unansweredBytes += bytes - call.bytes;
        if (call.countedIn != null) {
            call.countedIn.remove(call.bytes);
            call.countedIn.add(bytes);
        }
        call.bytes = bytes;
    }

    private boolean isWithinLimits() {
        return count < CALLS_MAX && pendingBytes < BYTES_MAX;
    }

    private synchronized String whyFull() {
        return pool.isFull() && isWithinLimits()
                ? "too many calls are pending on this node, at most " + pool.limitBytes()
                        + " bytes for all maps and locks together: wait for earlier ones"
                : TOO_MANY;
    }

    private boolean hasRoomForBlocking() {
        return unanswered.size() < CALLS_MAX && unansweredBytes < BYTES_MAX;
    }

    private void count(final Call<?> call) {
        count++;
        pendingBytes += call.bytes;
        unansweredBytes += call.bytes;
        unanswered.add(call);
        // The thread of a blocking call holds its bytes also while it waits for room.
        if (!call.isBlocking()) {
            call.countedIn = pool;
            pool.add(call.bytes);
        }
    }

    private synchronized boolean admitOrQueue(final Call<?> call) {
        if (admit(call)) {
            return true;
        }
        if (refusal == null) {
            line.add(call);
        } else {
            call.isAdmitted.complete(false);
        }
        return false;
    }

    /** Returns whether the call has been admitted meanwhile. */
    private synchronized boolean leaveLine(final Call<?> call) {
        return !line.remove(call) && call.isAdmitted.join();
    }

    /** Room passes straight to those that wait, so that no later call takes it. */
    private synchronized void admitFromLine() {
        while (!line.isEmpty() && (refusal != null || hasRoomForBlocking())) {
            final Call<?> first = line.iterator().next();
            line.remove(first);
            if (refusal == null) {
                count(first);
            }
            first.isAdmitted.complete(refusal == null);
        }
    }

    private synchronized boolean take(final Call<?> call) {
        final boolean isFirst = unanswered.remove(call);
        unansweredBytes -= isFirst ? call.bytes : 0;
        admitFromLine();
        checkAnswered();
        return isFirst;
    }

    private synchronized void discount(final Call<?> call) {
        count--;
        pendingBytes -= call.bytes;
        leavePool(call);
    }

    private synchronized void leavePool(final Call<?> call) {
        if (call.countedIn != null) {
            call.countedIn.remove(call.bytes);
            call.countedIn = null;
        }
    }

    /** Admits no more calls. Returns false if that was so already; the first explanation remains. */
    public synchronized boolean refuse(final ServiceEnd reason) {
        final boolean isFirst = refusal == null;
        refusal = isFirst ? reason : refusal;
        admitFromLine();
        return isFirst;
    }

    /** Runs {@code action}, which must only pass that on, once no call is unanswered. Call {@link #refuse} first. */
    public synchronized void whenAnswered(final Runnable action) {
        onAnswered = action;
        checkAnswered();
    }

    private void checkAnswered() {
        if (onAnswered != null && unanswered.isEmpty()) {
            final Runnable action = onAnswered;
            onAnswered = null;
            action.run();
        }
    }

    /** Whether no more calls are admitted. */
    public boolean isRefusing() {
        return refusal != null;
    }

    public boolean hasEndedAs(final ServiceEnd.Kind kind) {
        return refusal != null && refusal.kind() == kind;
    }

    /** The service answers nothing any more. */
    public void stop(final ServiceEnd reason) {
        final List<Call<?>> left;
        synchronized (this) {
            refuse(reason);
            left = List.copyOf(unanswered);
        }
        left.forEach(call -> call.interrupt(refusal.explanation()));
        callbacks.execute(() -> stopped.complete(Done.getInstance()));
    }

    /** Completes after {@link #stop}. */
    public CompletionStage<Done> whenStopped() {
        return stopped.minimalCompletionStage();
    }
}
