/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.client;

import io.totemic.async.Hindrance;
import io.totemic.async.PendingWrite;
import io.totemic.async.Reply;
import io.totemic.clientprotocol.Answer;
import io.totemic.clientprotocol.Refusal;
import io.totemic.clientprotocol.SessionCall;
import io.totemic.clientprotocol.StateName;
import io.totemic.map.BlockingCall;
import io.totemic.map.NotDoneException;
import io.totemic.map.Reason;
import io.totemic.map.Refusals;
import io.totemic.map.Subscription;
import io.totemic.replicated.StateLimits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The calls of a client to one replicated state, from its creation to its closing. Safe from any thread. */
final class StateCalls {
    private static final int NEVER = -1;

    final Loop loop;
    final StateName state;
    final Attachment attachment;

    private final ClientWatches watches;
    private final Duration timeout;
    private final List<Lane> lanes = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    /** Completes when the closed handles of the same state have made their last calls. */
    private final CompletableFuture<?> earlierHandles;

    final boolean createsStates;

    /** The value of {@link Clusters#changes} when the state has last answered. */
    private volatile int existedIn = NEVER;

    /** The same when this handle has last stored its limits, and what stores them again. */
    private volatile int limitedIn = NEVER;

    private volatile boolean isGone;
    private volatile Runnable limitAgain = () -> {};
    private final AtomicReference<StateLimits> ownLimits = new AtomicReference<>(StateLimits.ALL_KEPT);
    private volatile Optional<Answer.NotDone> refusal = Optional.empty();
    private volatile Runnable onSession = () -> {};
    private volatile Supplier<Stream<SessionCall.KeptConsumer>> onMoving = Stream::empty;
    private volatile CompletableFuture<?> ownWork = CompletableFuture.completedFuture(null);

    StateCalls(
            final Loop loop,
            final Attachment attachment,
            final ClientWatches watches,
            final StateName state,
            final Duration timeout,
            final boolean createsStates,
            final CompletableFuture<?> earlierHandles) {
        this.earlierHandles = earlierHandles;
        this.loop = loop;
        this.attachment = attachment;
        this.watches = watches;
        this.state = state;
        this.timeout = timeout;
        this.createsStates = createsStates;
    }

    /** A lane that is resumed and closed with this state. */
    Lane newLane() {
        final Lane lane = new Lane(loop, attachment);
        lane.startAfter(earlierHandles);
        lanes.add(lane);
        return lane;
    }

    /** Called by the loop when the node may serve again, or the session has ended. */
    void resume() {
        if (limitedIn != NEVER && limitedIn != attachment.clusters.changes() && !isClosed()) {
            limitedIn = attachment.clusters.changes();
            limitAgain.run();
        }
        lanes.forEach(Lane::send);
        onSession.run();
    }

    /** Has the loop run {@code review} with each {@link #resume}. The state is not drained before {@code over}. */
    void liveInSession(
            final Runnable review,
            final Supplier<Stream<SessionCall.KeptConsumer>> moving,
            final CompletableFuture<?> over) {
        onSession = review;
        onMoving = moving;
        ownWork = over;
    }

    /** Called by the loop when the session is about to move. */
    Stream<SessionCall.KeptConsumer> onMoving() {
        return onMoving.get();
    }

    /** False once the state has answered, so that no later call brings back empty what was destroyed or lost. */
    boolean mayCreate() {
        return createsStates && existedIn == NEVER && !attachment.known.isOfFormerCluster(state);
    }

    void onExists() {
        if (existedIn != attachment.clusters.changes()) {
            existedIn = attachment.clusters.changes();
            attachment.known.onExists(state);
        }
        refusal = Optional.empty();
        isGone = false;
    }

    private void onRefused(final Answer.NotDone answer) {
        if (Refusal.NO_SUCH_STATE.name().equals(answer.code())) {
            isGone = true;
        }
    }

    /** A node has refused a consumer or a subscriber, which goes on trying. */
    void onListenerRefused(final Answer.NotDone answer) {
        onRefused(answer);
        if (answer.reason() == Reason.REFUSED || answer.reason() == Reason.FULL) {
            refusal = Optional.of(answer);
        }
    }

    /** Why the consumers or subscribers of this handle get nothing, although the node serves. */
    Optional<Hindrance> hindrance() {
        return refusal.map(last -> new Hindrance(
                last.explanation(),
                Refusal.NO_SUCH_STATE.name().equals(last.code()) ? Hindrance.Kind.GONE : Hindrance.Kind.REFUSED));
    }

    /** Completes on the loop, and fails with {@link NotDoneException}. Cancelling it withdraws the call. */
    <T> CompletableFuture<T> call(
            final Lane lane,
            final Lane.Kind kind,
            final long bytes,
            final Terms terms,
            final Lane.Draft draft,
            final Function<Answer, T> read) {
        final CompletableFuture<Lane.Result> sent = lane.add(kind, bytes, terms, draft);
        final CompletableFuture<T> done = sent.thenApply(result -> {
            if (result.answer() instanceof Answer.NotDone notDone) {
                onRefused(notDone);
                throw new NotDoneException(notDone.reason(), notDone.explanation());
            }
            onExists();
            return read.apply(result.answer());
        });
        final var _ = done.whenComplete((value, failure) -> {
            if (done.isCancelled()) {
                sent.cancel(false);
            }
        });
        return done;
    }

    /** The same for the application: it has the client's timeout, and completes on a thread that may block. */
    <T> CompletionStage<T> callBack(
            final Lane lane,
            final Lane.Kind kind,
            final long bytes,
            final Lane.Draft draft,
            final Function<Answer, T> read) {
        final Function<Terms, CompletableFuture<T>> send = terms -> call(lane, kind, bytes, terms, draft, read);
        return kind == Lane.Kind.WRITE ? writeAndCallBack(send) : callBack(send.apply(terms()), result -> result);
    }

    /** Makes a write of the application, whose future completes on a thread that may block. */
    <T> CompletionStage<T> writeAndCallBack(final Function<Terms, CompletableFuture<T>> send) {
        return Refusals.unlessUnsendable(() -> callBack(write(send), result -> result));
    }

    /** Decodes the answer where callbacks run. */
    <A, T> CompletionStage<T> callBack(final CompletableFuture<A> sent, final Function<A, T> decode) {
        final Reply<T> reply = new Reply<>();
        reply.onAbandoned(() -> sent.cancel(false));
        final var _ = sent.whenCompleteAsync(
                (value, failure) -> {
                    try {
                        reply.deliver(decode.apply(sent.join()));
                    } catch (final Throwable thrown) {
                        reply.fail(thrown);
                    }
                },
                loop.transport.callbacks());
        return reply;
    }

    /** A client sets its limits in a new cluster again, as it would after a restart of its own. */
    CompletionStage<Void> setLimits(final Lane lane, final StateLimits limits) {
        final CompletionStage<Answer> stored = OlderLimits.set(
                (kind, draft) -> callBack(lane, kind, 0, draft, answer -> answer), state, this::mayCreate, limits);
        return stored.thenApply(done -> {
            final StateLimits all = ownLimits.updateAndGet(limits::over);
            limitAgain = () -> setLimits(lane, all).exceptionally(failure -> {
                Loop.LOG.warn("The limits of {} were not set again: {}", state, failure.getMessage());
                return null;
            });
            limitedIn = attachment.clusters.changes();
            return null;
        });
    }

    CompletionStage<Void> destroy(final Lane lane, final Lane.Draft draft) {
        return callBack(lane, Lane.Kind.WRITE, 0, draft, done -> {
            attachment.known.onDestroyed(state);
            close();
            return null;
        });
    }

    /** Makes a write that the current thread calls now, and waits for. Throws {@link NotDoneException}. */
    <T> T writeAndWait(final Function<Terms, CompletableFuture<T>> send) {
        final PendingWrite write = Refusals.beginWrite(loop.terms, true);
        return BlockingCall.await(endWith(write, send.apply(terms(timeout, true, write))));
    }

    /** Makes a write that the current thread calls now, and does not wait for. */
    <T> CompletableFuture<T> write(final Function<Terms, CompletableFuture<T>> send) {
        return write(Refusals.beginWrite(loop.terms, false), send);
    }

    <T> CompletableFuture<T> write(final PendingWrite write, final Function<Terms, CompletableFuture<T>> send) {
        return endWith(write, send.apply(terms(timeout, false, write)));
    }

    private static <T> CompletableFuture<T> endWith(final PendingWrite write, final CompletableFuture<T> sent) {
        final var _ = sent.whenComplete((result, failure) -> write.end());
        return sent;
    }

    /** The terms of a read that the application makes now. */
    Terms terms() {
        return terms(timeout, false, PendingWrite.UNGUARDED);
    }

    Terms terms(final Duration limit, final boolean isBlocking, final PendingWrite write) {
        final Duration shorter = limit.compareTo(timeout) < 0 ? limit : timeout;
        return new Terms(loop.nowNs() + shorter.toNanos(), isBlocking, write);
    }

    Subscription watch(final ClientWatches.Request request, final ClientWatches.Follower follower) {
        return isClosed() ? () -> {} : watches.add(new ClientWatches.Watch(this, request, follower));
    }

    /** Called by the loop. */
    boolean hasPendingWrites() {
        return lanes.stream().anyMatch(Lane::hasWrites);
    }

    /** Whether the state was destroyed, so that only a new handle helps. */
    boolean isGone() {
        return isGone;
    }

    boolean isClosed() {
        return closed.isDone();
    }

    /** The action must be short. */
    void onClosed(final Runnable action) {
        final var _ = closed.thenRun(action);
    }

    void close() {
        if (closed.complete(null)) {
            loop.run(() -> {
                watches.removeAllOf(this);
                final String why = "the " + state.kind().noun() + " is closed";
                final var _ = CompletableFuture.allOf(
                                lanes.stream().map(lane -> lane.close(why)).toArray(CompletableFuture<?>[]::new))
                        .runAfterBoth(ownWork, () -> drained.complete(null));
            });
        }
    }

    /** Completes when the state is closed, and its last calls are over. */
    CompletableFuture<Void> whenDrained() {
        return drained;
    }
}
